package io.swell.node.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import akka.remote.artery.RemoteInstrument;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.server.ServerRequest;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.SeedCommand;
import io.swell.shared.protocol.WireMessage;
import io.swell.testsupport.FreePorts;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer;
import io.swell.worker.QueueConsumer.Deliveries;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a JVM runs, a steady load costs one message to the controller and one answer in each interval. */
class OneReportTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Longer than the pause between two readings of a host with measured slots. */
    private static final int INTERVALS = 6;

    private static final List<Object> MESSAGES = new CopyOnWriteArrayList<>();

    /** Sees all of Swell's messages to and from the controller's node, except those for the history and for membership, which are other actors. */
    public static final class Tap extends RemoteInstrument {
        @Override
        public byte identifier() {
            return 9;
        }

        @Override
        public void remoteWriteMetadata(ActorRef to, Object message, ActorRef from, ByteBuffer buffer) {}

        @Override
        public void remoteReadMetadata(ActorRef to, Object message, ActorRef from, ByteBuffer buffer) {}

        @Override
        public void remoteMessageSent(ActorRef to, Object message, ActorRef from, int size, long time) {
            note(message);
        }

        @Override
        public void remoteMessageReceived(ActorRef to, Object message, ActorRef from, int size, long time) {
            note(message);
        }

        private static void note(Object message) {
            if (message instanceof WireMessage
                    && !(message instanceof HistoryCommand)
                    && !(message instanceof SeedCommand)) {
                MESSAGES.add(message);
            }
        }
    }

    public interface Orders {
        CompletionStage<String> place(String order);
    }

    public static final class Echo implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String text, RequestContext request) {
            return CompletableFuture.completedFuture(text);
        }
    }

    /** Has one job at any time. */
    private record Mails(Set<String> running, String name) implements QueueConsumer {
        @Override
        public void consume(Deliveries deliveries) throws Exception {
            running.add(name);
            boolean drains = false;
            while (!drains) {
                drains = deliveries.run(1, () -> deliveries.awaitDrain(Duration.ofMillis(200)));
            }
        }

        @Override
        public Backlog backlog() {
            return Backlog.of(0);
        }
    }

    @ParameterizedTest(name = "{0} services and {0} workers")
    @ValueSource(ints = {2, 20})
    void tenTimesTheDeploymentsNeedTheSameMessages(int count) {
        int seed = FreePorts.one();
        Set<String> running = ConcurrentHashMap.newKeySet();
        CompletableFuture<String> end = new CompletableFuture<>();
        NodeBuilder builder = node(count, seed, """
                akka { remote.artery.canonical.port = 0, cluster.roles = [replica, handle] }
                swell.replica-host { pool = general, node-id = one, resources.cpu = 64, replacement-timeout = 1s }""");
        for (int i = 0; i < count; i++) {
            builder.consumer("mails" + i, new Mails(running, "mails" + i));
            builder.service("orders" + i, Orders.class, replica -> order -> {
                running.add(order);
                return end.copy();
            });
        }
        String tapped =
                "akka.cluster.roles = [controller], akka.remote.artery { canonical.port = %d, advanced.instruments = [\"%s\"] }"
                        .formatted(seed, Tap.class.getName());
        try (Swell controller = node(count, seed, tapped).start();
                Swell node = builder.start()) {
            ServerRequest request = node.server("shop").begin(() -> "GET /books", null);
            try {
                for (int i = 0; i < count; i++) {
                    node.client("orders" + i, Orders.class).place("orders" + i);
                }
                await().atMost(PATIENCE).until(() -> running.size() == 2 * count);
                startCanary(node);
                MESSAGES.clear();
                await().atMost(PATIENCE).untilAsserted(OneReportTest::requireSteadyIntervals);
                assertThat(controller
                                .status(PATIENCE)
                                .toCompletableFuture()
                                .join()
                                .deployments())
                        .hasSize(2 * count + 2)
                        .allMatch(it -> it.running() > 0);
            } finally {
                end.complete("done");
                request.ended(null);
            }
        }
    }

    private static void startCanary(Swell node) {
        node.handle("echo", String.class, String.class)
                .call("first")
                .toCompletableFuture()
                .join();
        String changed = "{\"handler\":\"%s\",\"handler-config\":{\"model\":2}}".formatted(Echo.class.getName());
        node.controller()
                .tell(new ChangeDeployment(
                        new DeploymentId("echo"),
                        changed,
                        ChangeDeployment.ANY,
                        false,
                        0.1,
                        Duration.ofHours(1).toMillis(),
                        node.currentSystem().ignoreRef()));
    }

    private static void requireSteadyIntervals() {
        List<Object> all = List.copyOf(MESSAGES);
        List<Object> latest = all.subList(Math.max(0, all.size() - 2 * INTERVALS), all.size());
        Map<String, Long> counts = latest.stream()
                .collect(Collectors.groupingBy(it -> it.getClass().getSimpleName(), Collectors.counting()));
        assertThat(counts).isEqualTo(Map.of("PushMetrics", (long) INTERVALS, "ReportAcknowledged", (long) INTERVALS));
        assertThat(latest)
                .filteredOn(PushMetrics.class::isInstance)
                .map(PushMetrics.class::cast)
                .noneMatch(push -> push.report().urgent())
                .map(PushMetrics::readings)
                .allMatch(readings -> readings.offers().isEmpty())
                .anyMatch(readings -> !readings.canaries().isEmpty())
                .anyMatch(readings -> !readings.servers().isEmpty())
                .anyMatch(readings -> !readings.host().isEmpty());
    }

    private static NodeBuilder node(int count, int seed, String own) {
        StringBuilder text = new StringBuilder("""
                akka.cluster.seed-nodes = ["akka://swell@127.0.0.1:%d"]
                swell { cluster.state-folder = null, handle.request-timeout = 5m }
                swell.node-pools.general { provider = external, resources.cpu = 64, max-nodes = 2 }
                swell.deployments.echo.handler = "%s"
                swell.deployments.shop { server = true, autoscaling { max-replicas = 10, slo.wait = 500ms } }
                """.formatted(seed, Echo.class.getName()));
        for (int i = 0; i < count; i++) {
            text.append("""
                    swell.deployments.orders%d { max-ongoing-requests = auto, autoscaling { max-replicas = 10, slo.wait = 500ms } }
                    swell.deployments.mails%<d.autoscaling { policy = backlog, max-replicas = 10 }
                    """.formatted(i));
        }
        return Swell.node(ConfigFactory.parseString(text + own));
    }
}
