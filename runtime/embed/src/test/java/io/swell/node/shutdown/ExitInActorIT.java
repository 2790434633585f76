package io.swell.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.javadsl.Receive;
import akka.routing.FromConfig;
import com.typesafe.config.ConfigFactory;
import io.swell.testsupport.ForkedJvm;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExitInActorIT {

    private static final int CODE = 3;

    /** Every wait for an actor would take an hour. */
    private static final String SETTINGS = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            akka.coordinated-shutdown.phases { service-requests-done.timeout = 2h, actor-system-terminate.timeout = 1h }
            akka.actor.deployment./jobs { router = swell, nr-of-instances = 2, cluster { enabled = %s, max-nr-of-instances-per-node = 2 } }
            swell { longest-job = 1h, cluster.state-folder = null, deployments.jobs.autoscaling.min-replicas = 2 }
            """;

    static final class Worker extends AbstractActor {

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("exit", _ -> System.exit(CODE))
                    .matchEquals(
                            "delegate",
                            _ -> getContext()
                                    .actorOf(Props.create(Worker.class))
                                    .tell("exit", getSelf()))
                    .match(ActorRef.class, master -> master.tell("exit", getSelf()))
                    .build();
        }
    }

    /** Takes whether the pool spans the cluster, and who exits. */
    static final class Program {

        public static void main(String[] arguments) {
            ActorSystem system = ActorSystem.create(
                    "batch", ConfigFactory.load(ConfigFactory.parseString(SETTINGS.formatted(arguments[0]))));
            ActorRef pool = system.actorOf(FromConfig.getInstance().props(Props.create(Worker.class)), "jobs");
            pool.tell(
                    arguments[1].equals("master") ? system.actorOf(Props.create(Worker.class)) : arguments[1],
                    ActorRef.noSender());
        }
    }

    @ParameterizedTest
    @CsvSource({"off, exit", "on, delegate", "off, master"})
    void theJvmDoesNotWaitForTheActorThatEndsIt(String spansCluster, String who) {
        try (ForkedJvm program = ForkedJvm.of(Program.class, spansCluster, who).start("program")) {
            assertThat(program.awaitExit(Duration.ofMinutes(2))).isEqualTo(CODE);
        }
    }
}
