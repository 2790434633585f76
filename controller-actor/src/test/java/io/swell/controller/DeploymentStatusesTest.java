package io.swell.controller;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.DecisionStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.OrderStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.GetDeployment;
import io.swell.shared.protocol.ControllerCommand.GetStatus;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.PauseScaling;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.ControllerCommand.ResumeScaling;
import io.swell.shared.protocol.ControllerCommand.ScaleByHand;
import io.swell.shared.protocol.DeploymentAnswer;
import io.swell.shared.protocol.OrderAnswer;
import io.swell.shared.protocol.StatusPage;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The controller's answers about the status of one deployment. */
class DeploymentStatusesTest {

    private final ControllerFixture cluster = new ControllerFixture();
    private final ActorRef<ControllerCommand> controller = cluster.start();
    private final TestProbe<OrderAnswer> operator = cluster.kit.createTestProbe(OrderAnswer.class);

    @BeforeEach
    void begin() {
        cluster.introduced(controller);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theStatusHasTargetReplicasPolicyAndDecisions() {
        scale(3);

        DeploymentStatus echo = ask(ECHO).orElseThrow();

        assertThat(echo.deployment()).isEqualTo(ECHO);
        assertThat(echo.target()).isEqualTo(3);
        assertThat(echo.starting()).isEqualTo(3);
        assertThat(echo.policy()).isEqualTo("ongoing-requests");
        assertThat(echo.fixed()).isFalse();
        assertThat(echo.decisions()).isNotEmpty();
    }

    @Test
    void hasNoStatusOfUnknownDeployments() {
        assertThat(ask(new DeploymentId("ghost"))).isEmpty();
    }

    @Test
    void theStatusShowsAManualOrderUntilItEnds() {
        assertThat(ask(ECHO).orElseThrow().order()).isEmpty();

        scale(3);
        assertThat(ask(ECHO).orElseThrow().order())
                .contains(new OrderStatus(OrderStatus.Kind.SCALED, 3, OptionalLong.empty()));

        controller.tell(new PauseScaling(ECHO, Duration.ofMinutes(30), operator.getRef()));
        operator.receiveMessage();
        OrderStatus pause = ask(ECHO).orElseThrow().order().orElseThrow();
        assertThat(pause.kind()).isEqualTo(OrderStatus.Kind.PAUSED);
        assertThat(pause.replicas()).isEqualTo(3);
        assertThat(pause.until()).isPresent();

        controller.tell(new ResumeScaling(ECHO, operator.getRef()));
        operator.receiveMessage();
        assertThat(ask(ECHO).orElseThrow().order()).isEmpty();
    }

    @Test
    void theReasonTellsThatReplicasAreLimitedByTheirHandler() {
        scale(1);
        HostedReplica running = cluster.hosted(cluster.expectStart(), ReplicaPhase.RUNNING);
        cluster.report(
                controller,
                List.of(Messages.hostedReplica(
                        running.replica(),
                        running.version(),
                        running.phase(),
                        "",
                        running.ref(),
                        OptionalInt.empty(),
                        20,
                        "a → b → a")));

        DeploymentStatus echo = ask(ECHO).orElseThrow();
        assertThat(echo.reason())
                .contains("; limited by the handler, which blocks its replica for 20 ms per request")
                .contains("; calls in the cycle a → b → a found all slots taken");
        assertThat(echo.detail())
                .as("scripts take an empty detail for an update that has ended")
                .isEmpty();
    }

    @Test
    void returnsTheNewestDecisionsUpToTheRequestedNumber() {
        scale(1);
        scale(2);
        scale(3);
        List<DecisionStatus> all = page(20);

        assertThat(all).hasSizeGreaterThan(2);
        assertThat(page(2)).isEqualTo(all.subList(all.size() - 2, all.size()));
        assertThat(page(0)).isEmpty();
        assertThat(page(-1)).isEmpty();
    }

    private void scale(int replicas) {
        controller.tell(new ScaleByHand(ECHO, replicas, Duration.ZERO, operator.getRef()));
        operator.receiveMessage();
    }

    private Optional<DeploymentStatus> ask(DeploymentId deployment) {
        TestProbe<DeploymentAnswer> asker = cluster.kit.createTestProbe(DeploymentAnswer.class);
        controller.tell(new GetDeployment(deployment, asker.getRef()));
        return asker.receiveMessage().status();
    }

    private List<DecisionStatus> page(int decisions) {
        TestProbe<StatusPage> asker = cluster.kit.createTestProbe(StatusPage.class);
        controller.tell(new GetStatus(asker.getRef(), StatusPage.Cursor.START, decisions));
        return asker.receiveMessage().status().deployments().get(0).decisions();
    }
}
