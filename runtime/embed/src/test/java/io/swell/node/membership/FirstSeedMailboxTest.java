package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The first seed node starts alone, and so slowly that Akka's time is over before Swell's extension is loaded. */
class FirstSeedMailboxTest {

    /** Holds up the extensions after it until the node has formed a cluster, or for {@code test.hold}. */
    public static final class SlowStart extends ExtensionId<SlowStart.Held> {

        private static final SlowStart INSTANCE = new SlowStart();

        record Held(boolean formedMeanwhile) implements Extension {}

        public static SlowStart getInstance() {
            return INSTANCE;
        }

        @Override
        public Held createExtension(ActorSystem<?> system) {
            long millis = system.settings().config().getDuration("test.hold", TimeUnit.MILLISECONDS);
            return new Held(whenUp(system)
                    .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                    .join());
        }
    }

    @Test
    void onlySwellsRuleFormsTheCluster() {
        assertThat(formsWhileHeld(2, "test.hold = 2s")).isFalse();
    }

    @Test
    void thatHoldsForASoleSeedNodeToo() {
        assertThat(formsWhileHeld(1, "test.hold = 2s")).isFalse();
    }

    @Test
    void akkasRuleStaysInAClusterThatIsNotSwellsOwn() {
        assertThat(
                        formsWhileHeld(
                                2,
                                "test.hold = 1m, akka.cluster.downing-provider-class = akka.cluster.sbr.SplitBrainResolverProvider"))
                .isTrue();
    }

    /** Either way, the node has a cluster in the end. */
    private static boolean formsWhileHeld(int seeds, String settings) {
        List<Integer> ports = FreePorts.several(seeds);
        String config = """
                akka.remote.artery.canonical.port = %1$d
                akka.cluster { seed-nodes = [%2$s], seed-node-timeout = 200ms }
                akka.actor.typed.extensions = ["%3$s", "%4$s"]
                akka.coordinated-shutdown.exit-jvm = off
                swell.cluster.state-folder = null
                %5$s
                """.formatted(
                        ports.get(0),
                        ports.stream()
                                .map(port -> "\"akka://swell@127.0.0.1:" + port + "\"")
                                .collect(Collectors.joining(", ")),
                        SlowStart.class.getName(),
                        ClusterFormation.class.getName(),
                        settings);
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(), "swell", NodeMain.withDefaults(ConfigFactory.parseString(config)));
        try {
            assertThat(whenUp(system)).succeedsWithin(Duration.ofMinutes(1));
            return system.registerExtension(SlowStart.INSTANCE).formedMeanwhile();
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }

    private static CompletableFuture<Boolean> whenUp(ActorSystem<?> system) {
        CompletableFuture<Boolean> up = new CompletableFuture<>();
        Runnable complete = () -> up.complete(true);
        Cluster.get(system).registerOnMemberUp(complete);
        return up;
    }
}
