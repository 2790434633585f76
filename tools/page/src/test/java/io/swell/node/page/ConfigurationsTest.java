package io.swell.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.node.management.ControllerClient;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus.Trial;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ConfigurationAnswer;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.GetConfiguration;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.testsupport.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConfigurationsTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<ControllerCommand> controller = kit.createTestProbe();
    private final Configurations configurations = new Configurations(
            new ControllerClient(kit.system(), controller.getRef(), Duration.ofSeconds(5)), Map.of());

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void forgetsTheConfigurationOfARemovedDeployment() {
        CompletionStage<Optional<DeploymentConfig>> present = configurations.present(applied());
        controller
                .expectMessageClass(GetConfiguration.class)
                .replyTo()
                .tell(new ConfigurationAnswer("{\"max-ongoing-requests\": 7}"));
        assertThat(present.toCompletableFuture().join()).isPresent();
        configurations.learn(List.of(applied()));
        assertThat(configurations.known(ECHO)).isNotNull();

        configurations.learn(List.of());

        assertThat(configurations.known(ECHO)).isNull();
    }

    private static DeploymentStatus applied() {
        return RecordBuilder.of(DeploymentStatus.class)
                .with("deployment", ECHO)
                .with("health", Availability.DEPLOYED)
                .with("applied", Optional.of(new AppliedStatus(1, 0, Trial.NONE, "")))
                .build();
    }
}
