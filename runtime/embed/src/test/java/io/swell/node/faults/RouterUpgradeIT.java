package io.swell.node.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.routing.Broadcast;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import io.swell.testsupport.FreePorts;
import io.swell.testsupport.ReleasedVersion;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** The router of each version sends to actors that only the other version runs. */
class RouterUpgradeIT {

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @Test
    void nothingIsLostDoubledOrOvertakenUnderTheReleasedController() {
        exchange(ReleasedVersion.classPathWith(RouterNode.class), ForkedJvmCommand.testsClassPath());
    }

    @Test
    void nothingIsLostDoubledOrOvertakenUnderThePresentController() {
        exchange(ForkedJvmCommand.testsClassPath(), ReleasedVersion.classPathWith(RouterNode.class));
    }

    private static void exchange(String controllersClassPath, String othersClassPath) {
        String seed = String.valueOf(FreePorts.one());
        try (ForkedJvm first = ForkedJvm.of(RouterNode.class, "first", "second", seed)
                        .classPath(controllersClassPath)
                        .start("first");
                ForkedJvm second = ForkedJvm.of(RouterNode.class, "second", "first", seed)
                        .classPath(othersClassPath)
                        .start("second")) {
            for (ForkedJvm node : List.of(first, second)) {
                assertThat(node.awaitLine("result:", PATIENCE))
                        .as(node.tail())
                        .isEqualTo("result: lost 0, doubled 0, overtaken 0, actors 2");
            }
            for (ForkedJvm node : List.of(first, second)) {
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(node.output().all())
                                .contains("reply without a serializer", "large reply: 300000", "large reply: 5000000")
                                .filteredOn(line -> line.startsWith("broadcast:"))
                                .hasSize(2)
                                .doesNotHaveDuplicates());
                assertThat(node.output().all())
                        .filteredOn(line -> line.contains("Failed to deserialize"))
                        .isEmpty();
            }
        }
    }

    /** Runs on both versions. Its arguments are its deployment, that of the other node, and the first node's port. */
    static final class RouterNode {

        record Count(int number, boolean isSlow, String load, ActorRef<String> replyTo) {}

        record Half(String load) {}

        record WithoutSerializer() {}

        private static final int BURST = 5000;
        private static final int STEADY = 1000;
        private static final long STEADY_GAP_NANOS = 5_000_000;

        /** Replies go straight to the sender, so Akka's queue must hold a burst of them. */
        private static final String SETTINGS = """
                akka.remote.artery { canonical.port = %s, advanced.outbound-message-queue-size = 30000 }
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%s"], roles = [%s] }
                akka.cluster.failure-detector.acceptable-heartbeat-pause = 60s
                swell { cluster.state-folder = null, replica-host.resources.cpu = 4 }
                swell.deployments {
                  first { max-ongoing-requests = auto, autoscaling { min-replicas = 2, max-replicas = 2, slo.wait = 500ms } }
                  second { max-ongoing-requests = auto, autoscaling { min-replicas = 2, max-replicas = 2, slo.wait = 500ms } }
                }
                """;

        private final CountDownLatch open = new CountDownLatch(BURST + STEADY + BURST);
        private final BitSet answered = new BitSet();
        private final Map<String, Integer> latestByActor = new HashMap<>();
        private int doubled;
        private int overtaken;

        public static void main(String[] args) throws InterruptedException {
            String settings = args[0].equals("first")
                    ? SETTINGS.formatted(args[2], args[2], "controller, handle, replica")
                    : SETTINGS.formatted(0, args[2], "handle, replica");
            Swell swell = Swell.node(ConfigFactory.parseString(settings))
                    .actor(args[0], Count.class, RouterNode::counter)
                    .start();
            while (runningReplicas(swell) < 4) {
                Thread.sleep(200);
            }
            new RouterNode().send(swell, args[1]);
        }

        private static int runningReplicas(Swell swell) {
            return swell.status(Duration.ofSeconds(5))
                    .thenApply(status -> status.deployments().stream()
                            .mapToInt(DeploymentStatus::running)
                            .sum())
                    .exceptionally(silent -> 0)
                    .toCompletableFuture()
                    .join();
        }

        private static Behavior<Count> counter() {
            return Behaviors.receive((context, count) -> {
                if (!count.load().isEmpty()) {
                    count.replyTo()
                            .unsafeUpcast()
                            .tell(new Half(count.load().substring(count.load().length() / 2)));
                    return Behaviors.same();
                }
                if (count.isSlow()) {
                    Thread.sleep(1500);
                    count.replyTo().unsafeUpcast().tell(new WithoutSerializer());
                }
                count.replyTo().tell(count.number() + " " + context.getSelf());
                return Behaviors.same();
            });
        }

        /** The second burst meets a pace that is known by then, and has a message that holds up those behind it. */
        private void send(Swell swell, String deployment) throws InterruptedException {
            ActorRef<Count> router =
                    swell.system().systemActorOf(swell.router(deployment, Count.class), "router", Props.empty());
            ActorRef<String> replyTo = swell.system()
                    .systemActorOf(Behaviors.receiveMessage(this::onReply), "replies", Props.empty())
                    .narrow();
            for (int bytes : List.of(600_000, 10_000_000)) { // in one large frame, and in pieces
                router.tell(new Count(0, false, "x".repeat(bytes), replyTo));
            }
            for (int number = 0; number < BURST + STEADY + BURST; number++) {
                router.tell(new Count(number, number == BURST + STEADY + BURST / 2, "", replyTo));
                if (number == BURST) {
                    while (open.getCount() > STEADY + BURST) {
                        Thread.sleep(100);
                    }
                } else if (number > BURST && number < BURST + STEADY) {
                    LockSupport.parkNanos(STEADY_GAP_NANOS);
                }
            }
            ActorRef<String> printer = swell.system()
                    .systemActorOf(
                            Behaviors.receiveMessage(reply -> {
                                System.out.println("broadcast: " + reply);
                                return Behaviors.same();
                            }),
                            "printer",
                            Props.empty());
            router.unsafeUpcast().tell(new Broadcast(new Count(0, false, "", printer)));
            long lost = open.await(2, TimeUnit.MINUTES) ? 0 : open.getCount();
            synchronized (this) {
                System.out.println("result: lost %d, doubled %d, overtaken %d, actors %d"
                        .formatted(lost, doubled, overtaken, latestByActor.size()));
            }
        }

        private synchronized Behavior<Object> onReply(Object reply) {
            if (reply instanceof WithoutSerializer) {
                System.out.println("reply without a serializer");
                return Behaviors.same();
            }
            if (reply instanceof Half half) {
                System.out.println("large reply: " + half.load().length());
                return Behaviors.same();
            }
            String[] words = ((String) reply).split(" ", 2);
            int number = Integer.parseInt(words[0]);
            if (latestByActor.merge(words[1], number, Math::max) > number) {
                overtaken++;
            }
            if (answered.get(number)) {
                doubled++;
            } else {
                answered.set(number);
                open.countDown();
            }
            return Behaviors.same();
        }
    }
}
