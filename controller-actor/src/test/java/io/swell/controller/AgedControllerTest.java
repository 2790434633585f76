package io.swell.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.controller.cycle.cluster.ClusterWatch;
import io.swell.controller.fleet.hosts.Host;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.Term;
import io.swell.testsupport.FreePorts;
import io.swell.testsupport.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The controller's actor through 5,000 nodes and 10,000 changes, in each of which a deployment with a new name is added or removed. Each
 * node reports load and runs replicas. {@code AgedPoolTest} does the same for pools.
 */
class AgedControllerTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private record Count(ActorRef<ObjectCensus> replyTo) implements ControllerCommand.Local {}

    /** Counts on the controller's own thread. */
    private static final class Counting extends BehaviorInterceptor<ControllerCommand, ControllerCommand> {

        Counting() {
            super(ControllerCommand.class);
        }

        @Override
        public Behavior<ControllerCommand> aroundReceive(
                TypedActorContext<ControllerCommand> context,
                ControllerCommand message,
                ReceiveTarget<ControllerCommand> target) {
            Behavior<ControllerCommand> next = target.apply(context, message);
            if (message instanceof Count count) {
                count.replyTo().tell(new ObjectCensus(next));
            }
            return next;
        }
    }

    @TempDir
    private Path folder;

    private final int port = FreePorts.one();
    private ControllerFixture fixture;
    private ActorRef<ControllerCommand> controller;
    private TestProbe<ChangeAnswer> operator;
    private int nodes;

    @BeforeEach
    void start() {
        fixture = new ControllerFixture("""
                akka.cluster.roles = [controller]
                akka.remote.artery.canonical.port = %d
                swell.cluster.state-folder = "%s"
                """.formatted(port, folder));
        SwellSettings settings =
                SwellSettings.fromConfig(fixture.kit.system().settings().config());
        controller = fixture.kit.spawn(Behaviors.intercept(
                Counting::new,
                ControllerActor.create(
                        settings, fixture.clock.nanoSource(), fixture.clock::millis, new SplittableRandom(1))));
        operator = fixture.kit.createTestProbe(ChangeAnswer.class);
        fixture.expectIntroduction(controller);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void neitherItsMemoryNorItsSavedStateKeepsGrowing() {
        ObjectCensus halfway = liveUntil(2_500);
        int savedHalfway = savedLines();
        ObjectCensus old = liveUntil(5_000);

        assertThat(halfway.count("AppliedDeployments.applied")).isPositive();
        assertThat(old.grownSince(halfway, 100)).isEmpty();
        assertThat(savedLines()).isLessThan(savedHalfway + 100);
    }

    private ObjectCensus liveUntil(int allNodes) {
        while (nodes < allNodes) {
            nodes++;
            liveThroughOneNode(new ProcessId("node-" + nodes + ":1", nodes), new DeploymentId("tenant-" + nodes));
        }
        TestProbe<ObjectCensus> asker = fixture.kit.createTestProbe(ObjectCensus.class);
        controller.tell(new Count(asker.getRef()));
        return asker.receiveMessage(PATIENCE);
    }

    private void liveThroughOneNode(ProcessId process, DeploymentId tenant) {
        TestProbe<HostCommand> host = fixture.kit.createTestProbe(HostCommand.class);
        ActorRef<Object> ignored = fixture.kit.system().ignoreRef();
        controller.tell(new ClusterWatch.ProcessJoined(process, Set.of("handle", "replica"), false, Host.NOT_UP));
        controller.tell(new ClusterWatch.HostsFound(Set.of(host.getRef())));
        report(process, host, 1, List.of());

        change(tenant, "{\"handler\": \"Shop\", \"autoscaling\": {\"slo\": {\"wait\": \"1s\"}}}");
        answer(process, host, "");
        expectTaken();
        HostCommand.StartReplica start = await(host, HostCommand.StartReplica.class);
        assertThat(start.replica().deployment()).isEqualTo(tenant);
        report(process, host, 2, List.of(fixture.hosted(start, ReplicaPhase.RUNNING)));
        controller.tell(new PushMetrics(
                new MetricsReport(
                        process,
                        1,
                        0,
                        0,
                        1,
                        0,
                        Term.NONE,
                        0,
                        false,
                        0,
                        new String[] {tenant.name()},
                        fixture.queued(1, 0, 2).load()),
                ignored.narrow(),
                ignored.narrow(),
                Readings.NONE));
        fixture.clock.advance(Duration.ofSeconds(2));

        if (nodes % 10 == 0) {
            change(tenant, "{\"handler\": \"Misspelled" + nodes + "\"}");
            answer(process, host, "no such class");
            assertThat(operator.receiveMessage(PATIENCE).wasTaken()).isFalse();
        }
        change(tenant, ChangeDeployment.NONE);
        expectTaken();
        controller.tell(new ClusterWatch.ProcessGone(process));
        fixture.clock.advance(Duration.ofMinutes(1));
        host.stop();
    }

    private void report(ProcessId process, TestProbe<HostCommand> host, long sequence, List<HostedReplica> replicas) {
        controller.tell(Messages.hostReport(
                process,
                HostReport.EVERYTHING,
                sequence,
                0,
                1,
                Map.of("cpu", 8.0),
                false,
                replicas,
                List.of(),
                host.getRef()));
    }

    private void change(DeploymentId tenant, String json) {
        controller.tell(new ChangeDeployment(tenant, json, ChangeDeployment.ANY, false, 0, 0, operator.getRef()));
    }

    private void answer(ProcessId process, TestProbe<HostCommand> host, String problem) {
        String version =
                await(host, HostCommand.CheckHandlers.class).handlers().get(0).version();
        controller.tell(new ControllerCommand.HandlersChecked(process, Map.of(version, problem)));
    }

    private void expectTaken() {
        assertThat(operator.receiveMessage(PATIENCE)).matches(ChangeAnswer::wasTaken);
    }

    private static <T> T await(TestProbe<HostCommand> host, Class<T> type) {
        return Stream.generate(() -> host.receiveMessage(PATIENCE))
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Once the file has the latest deployment. */
    private int savedLines() {
        return operator.awaitAssert(PATIENCE, () -> {
            List<String> lines = Files.readAllLines(folder.resolve("node-" + port + ".state"));
            assertThat(lines.stream().anyMatch(line -> line.contains("tenant-" + nodes)))
                    .isTrue();
            return lines.size();
        });
    }
}
