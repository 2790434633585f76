package com.acme.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.routing.Broadcast;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The packages {@code before} and {@code after} have the same program, with two pools and with Swell. */
class ClassicProgramIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int ORDERS = 600;

    @Test
    void twoNodesGiveTheResultsOfTwoPoolsOnOne() {
        List<Object> expected = withPools();
        Clerks.WORK_IN_THIS_JVM.set(0);
        int seed = FreePorts.one();
        ActorSystem system = Node.system(seed, seed, "controller, handle, replica");
        try (ForkedJvm other = ForkedJvm.of(Node.class, String.valueOf(seed)).start("other")) {
            TestKit customer = new TestKit(system);
            ActorRef office = system.actorOf(Props.create(com.acme.classic.after.Office.class, customer.getRef()));
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(
                            () -> Swell.get(system)
                                            .status(Duration.ofSeconds(5))
                                            .toCompletableFuture()
                                            .join()
                                            .deployments()
                                            .stream()
                                            .mapToInt(it -> it.running())
                                            .sum()
                                    == 8);
            awaitRoutes(system);

            assertThat(day(office, customer)).as(other.tail()).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(Clerks.WORK_IN_THIS_JVM).hasValueBetween(1, 2 * ORDERS - 1);
        } finally {
            TestKit.shutdownActorSystem(system);
        }
    }

    /** The status may list a replica before the routers of this node know it. */
    private static void awaitRoutes(ActorSystem system) {
        ActorRef router = system.actorOf(Swell.get(system).routerProps("pricers"));
        await().atMost(PATIENCE).untilAsserted(() -> {
            TestKit probe = new TestKit(system);
            router.tell(new Broadcast(new akka.actor.Identify("")), probe.getRef());
            probe.receiveN(4, Duration.ofSeconds(5));
        });
    }

    private static List<Object> withPools() {
        ActorSystem system = ActorSystem.create("office");
        try {
            TestKit customer = new TestKit(system);
            return day(system.actorOf(Props.create(com.acme.classic.before.Office.class, customer.getRef())), customer);
        } finally {
            TestKit.shutdownActorSystem(system);
        }
    }

    private static List<Object> day(ActorRef office, TestKit customer) {
        for (int number = 1; number <= ORDERS; number++) {
            office.tell(new Clerks.Order(number, 100L * number), ActorRef.noSender());
            if (number % 50 == 0) {
                office.tell(new Clerks.Rate(number / 50), ActorRef.noSender());
            }
        }
        office.tell("close", ActorRef.noSender());
        List<Object> invoices = customer.receiveN(ORDERS, PATIENCE);
        customer.expectMsg(PATIENCE, "closed");
        return invoices;
    }

    static final class Node {
        public static void main(String[] args) {
            ActorSystem system = system(0, Integer.parseInt(args[0]), "handle, replica");
            system.actorOf(Props.create(com.acme.classic.after.Office.class, system.deadLetters()));
        }

        /** It has room for half of each deployment's replicas. */
        static ActorSystem system(int port, int seed, String roles) {
            return ActorSystem.create(
                    "office", ConfigFactory.load(ConfigFactory.parseString("""
                    include "swell-node.conf"
                    akka.remote.artery.canonical.port = %d
                    akka.cluster { seed-nodes = ["akka://office@127.0.0.1:%d"], roles = [%s] }
                    akka.cluster.failure-detector.acceptable-heartbeat-pause = 60s
                    akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
                    swell { cluster.state-folder = null, replica-host.resources { cpu = 4, desk = 2, press = 2 } }
                    swell.deployment-defaults.replicas = 4
                    swell.deployments { pricers.resources.desk = 1, printers.resources.press = 1 }
                    """.formatted(port, seed, roles))));
        }
    }
}
