package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.testsupport.ForkedJvm;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FatalErrorTest {

    /** Its actor first overflows its stack, and later runs out of memory. */
    public static final class Program {

        public static void main(String[] none) {
            Swell swell = Swell.node(ConfigFactory.parseString("""
                                    akka.remote.artery.canonical.port = 0
                                    swell.management.enabled = false
                                    swell.deployments.risky.autoscaling.max-replicas = 1
                                    """))
                    .actor(
                            "risky",
                            String.class,
                            () -> Behaviors.receiveMessage(order -> {
                                System.out.println("got " + order);
                                throw order.equals("deep") ? new StackOverflowError() : new OutOfMemoryError("no room");
                            }))
                    .start();
            ActorRef<String> router =
                    swell.system().systemActorOf(swell.router("risky", String.class), "risky", Props.empty());
            List.of("deep", "huge").forEach(router::tell);
        }
    }

    @Test
    void aFullHeapInAnActorEndsTheJvmAndAStackOverflowDoesNot() {
        try (ForkedJvm jvm = ForkedJvm.of(Program.class).start("fatal-error")) {
            assertThat(jvm.awaitExit(Duration.ofMinutes(2))).isEqualTo(255);
            assertThat(jvm.output().all())
                    .contains("got deep", "got huge")
                    .filteredOn(line -> line.contains("jvm-exit-on-fatal-error"))
                    .isNotEmpty()
                    .allMatch(line -> line.contains("no room"));
        }
    }
}
