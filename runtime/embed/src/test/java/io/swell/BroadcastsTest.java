package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActorWithStash;
import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.routing.Broadcast;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Actors on real nodes, which get their state from broadcasts. */
class BroadcastsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Answers with the latest number that it has got. It stashes while it is busy or paused. */
    private static final class Pricer extends AbstractActorWithStash {
        private int rate;
        private boolean isPaused;
        private boolean isBusy;

        Pricer(AtomicInteger starts) {
            starts.incrementAndGet();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Integer.class, newer -> rate = newer)
                    .matchEquals("pause", any -> isPaused = true)
                    .matchEquals("resume", any -> {
                        isPaused = false;
                        unstashAll();
                    })
                    .matchEquals("price", any -> {
                        if (isPaused || isBusy) {
                            stash();
                        } else {
                            isBusy = true;
                            getContext()
                                    .getSystem()
                                    .scheduler()
                                    .scheduleOnce(
                                            Duration.ofMillis(10),
                                            getSelf(),
                                            "done",
                                            getContext().getDispatcher(),
                                            getSender());
                        }
                    })
                    .matchEquals("done", any -> {
                        getSender().tell(rate, getSelf());
                        isBusy = false;
                        unstashAll();
                    })
                    .build();
        }
    }

    private final int seed = FreePorts.one();
    private final AtomicInteger starts = new AtomicInteger();
    private final List<Swell> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.reversed().forEach(Swell::close);
    }

    @Test
    void allActorsGetTheFirstBroadcastAndTheNextControllerHoldsThem() {
        Swell first = node("autoscaling { max-replicas = 6, slo.wait = 10ms }");
        Swell second = node("autoscaling { max-replicas = 6, slo.wait = 10ms }");
        awaitStatus(second, status -> assertThat(status.running()).isEqualTo(2));
        TestKit caller = new TestKit(Adapter.toClassic(second.system()));
        ActorRef router = routerOn(second);

        caller.send(router, "price");
        caller.send(router, new Broadcast(7));
        Collections.nCopies(100, "price").forEach(it -> caller.send(router, it));

        assertThat(caller.receiveN(101, PATIENCE)).containsOnlyOnce(0).containsOnly(0, 7);
        assertThat(starts).hasValue(6);

        caller.watch(router);
        caller.send(router, PoisonPill.getInstance());
        caller.expectTerminated(PATIENCE, router);
        nodes.removeFirst();
        first.close();

        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> second.status(Duration.ofSeconds(3))
                                .toCompletableFuture()
                                .join()
                                .term()
                                .number()
                        > 1);
        awaitStatus(second, status -> {
            assertThat(status.running()).isEqualTo(6);
            assertThat(status.reason()).contains("stateless-broadcasts");
        });
    }

    @Test
    void anActorThatABroadcastHasPausedIsNotTakenToHang() {
        Swell node = node("replicas = 1, abandoned-request-timeout = 2s");
        TestKit caller = new TestKit(Adapter.toClassic(node.system()));
        ActorRef router = routerOn(node);
        Collections.nCopies(20, "price").forEach(it -> caller.send(router, it));
        caller.receiveN(20, PATIENCE);

        caller.send(router, new Broadcast("pause"));
        Collections.nCopies(5, "price").forEach(it -> caller.send(router, it));
        awaitStatus(node, status -> assertThat(status.detail()).contains("stuck"));
        caller.expectNoMessage(Duration.ofSeconds(3));
        caller.send(router, new Broadcast("resume"));

        caller.receiveN(5, PATIENCE);
        assertThat(starts).hasValue(1);
    }

    private Swell node(String deployment) {
        Swell node = Swell.node(ConfigFactory.parseString("""
                        akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                        akka.cluster.seed-nodes = ["akka://swell@127.0.0.1:%d"]
                        akka.cluster.gossip-interval = 100ms
                        swell.cluster.state-folder = null
                        swell.replica-host.resources.cpu = 100
                        swell.deployments.pricers { %s }
                        """.formatted(nodes.isEmpty() ? seed : 0, seed, deployment)))
                .actor("pricers", Object.class, Props.create(Pricer.class, () -> new Pricer(starts)))
                .start();
        nodes.add(node);
        return node;
    }

    private static ActorRef routerOn(Swell node) {
        return ((ExtendedActorSystem) Adapter.toClassic(node.system()))
                .systemActorOf(node.routerProps("pricers"), "pricers");
    }

    private static void awaitStatus(Swell node, Consumer<DeploymentStatus> check) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> check.accept(node.status(Duration.ofSeconds(3))
                        .toCompletableFuture()
                        .join()
                        .deployments()
                        .getFirst()));
    }
}
