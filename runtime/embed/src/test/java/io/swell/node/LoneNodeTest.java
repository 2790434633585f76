package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.Props;
import akka.pattern.Patterns;
import akka.routing.FromConfig;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.RepeatedTest;

class LoneNodeTest {

    static final class Echo extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> getSender().tell(message, getSelf()))
                    .build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String SLOW_TIMERS = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            akka.cluster {
              leader-actions-interval = 1h
              periodic-tasks-initial-delay = 1h
              singleton-proxy.singleton-identification-interval = 1h
              singleton.hand-over-retry-interval = 1h
              typed.receptionist.distributed-data.notify-subscribers-interval = 1h
            }
            akka.coordinated-shutdown.phases.cluster-exiting.timeout = 1h
            swell.metrics-pusher.ack-timeout = 1h
            akka.actor.deployment./echo.router = swell
            swell.deployments.echo {}
            """;

    @RepeatedTest(5)
    void answersAndEndsWithoutTheTimersOfACluster() {
        try (LoggedLines log = new LoggedLines()) {
            ActorSystem system = ActorSystem.create("lone", ConfigFactory.load(ConfigFactory.parseString(SLOW_TIMERS)));
            try {
                delayTasksOfExit(system);
                ActorRef pool = system.actorOf(FromConfig.getInstance().props(Props.create(Echo.class)), "echo");

                assertThat(Patterns.ask(pool, "hello", PATIENCE)
                                .toCompletableFuture()
                                .join())
                        .isEqualTo("hello");
            } finally {
                system.terminate();
            }

            assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE);
            assertThat(log.all())
                    .noneMatch(line -> line.contains("unhandled event") || line.contains("failed in phase"));
        }
    }

    /** One thread begins the tasks of a phase in any order. These make it pause between Swell's and Akka's, as on a busy machine. */
    private static void delayTasksOfExit(ActorSystem system) {
        for (int task = 0; task < 20; task++) {
            CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseClusterExiting(), "slow-" + task, () -> {
                LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
                return CompletableFuture.completedFuture(Done.done());
            });
        }
    }
}
