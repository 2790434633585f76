package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import com.typesafe.config.ConfigFactory;
import io.swell.testsupport.ForkedJvm;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class EndOfJvmIT {

    /** Ends three nodes on purpose, and has the cluster remove a fourth: before and after it uses the actor system. */
    public static final class Program {
        public static void main(String[] arguments) throws Exception {
            start().close();
            awaitEnd(start(), swell -> swell.system().terminate());
            awaitEnd(
                    start(),
                    swell -> CoordinatedShutdown.get(swell.system()).runAll(CoordinatedShutdown.unknownReason()));
            Swell removed = start();
            ActorSystem<?> first = removed.currentSystem();
            Cluster.get(first).manager().tell(new Down(first.address()));
            first.getWhenTerminated().toCompletableFuture().join();
            Cluster cluster = Cluster.get(removed.system());
            awaitMembership(removed);
            System.out.println("the JVM lives");
            cluster.manager().tell(new Down(cluster.selfMember().address()));
            new CountDownLatch(1).await();
        }

        private static Swell start() throws Exception {
            Swell swell = Swell.node(ConfigFactory.parseString("akka.remote.artery.canonical.port = 0"))
                    .start();
            awaitMembership(swell);
            return swell;
        }

        private static void awaitMembership(Swell swell) throws InterruptedException {
            CountDownLatch isMember = new CountDownLatch(1);
            akka.cluster.Cluster.get(swell.currentSystem()).registerOnMemberUp((Runnable) isMember::countDown);
            isMember.await();
        }

        private static void awaitEnd(Swell swell, Consumer<Swell> end) {
            end.accept(swell);
            swell.system().getWhenTerminated().toCompletableFuture().join();
        }
    }

    @Test
    void onlyTheRemovalOfASystemThatTheProgramUsesEndsTheJvm() throws Exception {
        try (ForkedJvm program = ForkedJvm.of(Program.class).start("program")) {
            program.awaitLine("the JVM lives", Duration.ofMinutes(2));

            assertThat(program.awaitExit(Duration.ofMinutes(1))).isEqualTo(255);
        }
    }
}
