package io.swell.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.node.NodeMain;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes with replicas leave, alone or together. */
class LeavingNodeTest {

    private static final BlockingQueue<String> EVENTS = new LinkedBlockingQueue<>();
    private static final CompletableFuture<String> PRICE = new CompletableFuture<>();

    /** Waits for a price, and then calls the deployment {@code tax}. */
    public static final class Shop implements RequestHandler<String, String> {
        private final DeploymentHandle<String, String> tax;

        public Shop(ReplicaContext context) {
            tax = Swell.get(context.system()).handle("tax", String.class, String.class);
        }

        @Override
        public CompletionStage<Void> start(ReplicaContext context) {
            EVENTS.add("replica");
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            EVENTS.add("request");
            return PRICE.thenCompose(tax::call);
        }
    }

    /** Adds a word. */
    public static final class Tax implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return CompletableFuture.completedFuture(request + " with tax");
        }
    }

    private final List<ActorSystem<Void>> nodes = new ArrayList<>();

    private ActorSystem<Void> node(String more) {
        ActorSystem<Void> node = NodeMain.start(
                NodeMain.withDefaults(ConfigFactory.parseString(more).withFallback(ConfigFactory.parseString("""
                        akka.remote.artery.canonical.port = 0
                        swell.cluster.private-network = true
                        akka.coordinated-shutdown.exit-jvm = off
                        swell.replica-host.resources.cpu = 4
                        swell.deployments {
                          shop { handler = "io.swell.node.shutdown.LeavingNodeTest$Shop", replicas = 1 }
                          tax { handler = "io.swell.node.shutdown.LeavingNodeTest$Tax", replicas = 1 }
                        }
                        """))));
        nodes.add(node);
        return node;
    }

    @AfterEach
    void stop() throws Exception {
        Collections.reverse(nodes);
        for (ActorSystem<Void> node : nodes) {
            node.terminate();
            node.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void itsRunningRequestsCanStillCallOtherDeployments() throws Exception {
        ActorSystem<Void> front = node("akka.cluster.roles = [controller, handle]");
        String seeds = "akka.cluster { roles = [replica], seed-nodes = [\"" + front.address() + "\"] }";
        ActorSystem<Void> leaver = node(seeds);
        CompletableFuture<String> answer = Swell.get(front)
                .handle("shop", String.class, String.class)
                .call("apple")
                .toCompletableFuture();
        awaitEvent("replica");
        awaitEvent("request");
        ActorSystem<Void> other = node(seeds);
        TestProbe.create(leaver).awaitAssert(Duration.ofSeconds(30), () -> {
            assertThat(Cluster.get(leaver).state().getMembers())
                    .filteredOn(member -> member.status().equals(MemberStatus.up()))
                    .extracting(Member::address)
                    .contains(Cluster.get(other).selfMember().address());
            return other;
        });

        CompletionStage<?> left = Swell.get(leaver).leave(Duration.ofSeconds(30));
        awaitEvent("replica"); // on the other node
        PRICE.complete("1 euro");

        assertThat(answer.get(20, TimeUnit.SECONDS)).isEqualTo("1 euro with tax");
        left.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void theOnlyNodeAnswersItsShutdownTasksUntilItHasLeft() {
        ActorSystem<Void> only = node("swell.deployments.shop = null");
        DeploymentHandle<String, String> tax = Swell.get(only).handle("tax", String.class, String.class);
        assertThat(tax.call("tea")).succeedsWithin(Duration.ofMinutes(1));
        List<String> phases = List.of("service-requests-done", "service-stop", "cluster-exiting");
        List<String> answered = new CopyOnWriteArrayList<>();
        phases.forEach(phase -> CoordinatedShutdown.get(only)
                .addTask(
                        phase,
                        "call",
                        () -> tax.call("tea").thenRun(() -> answered.add(phase)).thenApply(any -> Done.done())));

        only.terminate();

        assertThat(only.getWhenTerminated()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(answered).isEqualTo(phases);
    }

    @Test
    void controllerNodesThatStopTogetherDoNotWaitForASuccessor() {
        String patient = "swell.deployments.shop = null, akka.coordinated-shutdown.phases.cluster-exiting.timeout = 5m,"
                + " akka.cluster.singleton.min-number-of-hand-over-retries = 300";
        ActorSystem<Void> first = node(patient);
        ActorSystem<Void> second = node(patient + ", akka.cluster.seed-nodes = [\"" + first.address() + "\"]");
        CompletableFuture<Done> isUp = new CompletableFuture<>();
        akka.cluster.Cluster.get(second).registerOnMemberUp((Runnable) () -> isUp.complete(Done.done()));
        assertThat(isUp).succeedsWithin(Duration.ofMinutes(1));

        nodes.forEach(ActorSystem::terminate);

        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.getWhenTerminated()).succeedsWithin(Duration.ofMinutes(1)));
    }

    private static void awaitEvent(String event) throws InterruptedException {
        assertThat(EVENTS.poll(30, TimeUnit.SECONDS)).isEqualTo(event);
    }
}
