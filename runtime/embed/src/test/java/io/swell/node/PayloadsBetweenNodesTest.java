package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.InternalActorRef;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.RequestFailure;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.transport.PayloadChannel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** One node calls, another has the replicas, and no serializer is configured. */
class PayloadsBetweenNodesTest {

    record Line(String text, int number) {}

    record Page(List<Line> lines, ActorRef<String> reader) {}

    /** Answers with the request itself. */
    public static final class Echo implements RequestHandler<Object, Object> {
        @Override
        public CompletionStage<Object> handle(Object request, RequestContext context) {
            return CompletableFuture.completedFuture(request);
        }
    }

    /** A handler whose class declares the types of request and response. */
    public static final class Printer implements RequestHandler<Page, List<Line>> {
        @Override
        public CompletionStage<List<Line>> handle(Page page, RequestContext context) {
            page.reader().tell("printed " + page.lines().size());
            return CompletableFuture.completedFuture(page.lines());
        }
    }

    private static final String CONFIG = """
            akka.remote.artery.canonical.port = 0
            swell.cluster.private-network = true
            akka.coordinated-shutdown.exit-jvm = off
            swell.replica-host.resources.cpu = 4
            swell.deployments {
              echo.handler = "io.swell.node.PayloadsBetweenNodesTest$Echo"
              removed.handler = "io.swell.node.PayloadsBetweenNodesTest$Echo"
              printer.handler = "io.swell.node.PayloadsBetweenNodesTest$Printer"
            }
            """;

    private static final Duration LONG = Duration.ofSeconds(30);

    private static ActorSystem<Void> workers;
    private static ActorSystem<Void> callers;

    private static ActorSystem<Void> node(String more) {
        return NodeMain.start(
                NodeMain.withDefaults(ConfigFactory.parseString(more).withFallback(ConfigFactory.parseString(CONFIG))));
    }

    @BeforeAll
    static void start() {
        workers = node("akka.cluster.roles = [controller, replica], swell.values.max-size = 65MiB");
        callers = node("akka.cluster.roles = [handle], swell.values.max-size = 70MiB, akka.cluster.seed-nodes = [\""
                + workers.address() + "\"]");
    }

    @AfterAll
    static void stop() throws Exception {
        for (ActorSystem<Void> system : List.of(callers, workers)) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
        }
    }

    private static <Q, A> A call(String deployment, Q request, Class<Q> requestType, Class<A> responseType)
            throws Exception {
        try (DeploymentHandle<Q, A> handle = Swell.get(callers).handle(deployment, requestType, responseType)) {
            return handle.call(request).toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void recordsAndActorRefsArriveUnchanged() throws Exception {
        TestProbe<String> reader = TestProbe.create(callers);
        List<Line> lines = List.of(new Line("one", 1), new Line("two", 2));

        Object printed = call("printer", new Page(lines, reader.getRef()), Page.class, List.class);

        assertThat(printed).isEqualTo(lines);
        reader.expectMessage("printed 2");
    }

    @Test
    void aRequestThatABusyNodeReadsAfterItsReplicaHasEndedGoesToAnother() throws Exception {
        Swell swell = Swell.get(callers);
        String large = "x".repeat(100_000);
        InternalActorRef receiver = (InternalActorRef) Adapter.toClassic(
                ActorRefResolver.get(workers).resolveActorRef(workers.address() + PayloadChannel.PATH));
        try (DeploymentHandle<String, String> handle = swell.handle("removed", String.class, String.class)) {
            assertThat(handle.call("first")).succeedsWithin(LONG);
            receiver.suspend();
            CompletableFuture<String> late = handle.call(large).toCompletableFuture();
            try {
                assertThat(handle.call("sent after it")).succeedsWithin(LONG);
                assertThat(swell.orders().scale("removed", 0, Optional.empty())).succeedsWithin(LONG);
                await().atMost(LONG)
                        .until(() -> swell.status(LONG).toCompletableFuture().join().deployments().stream()
                                .anyMatch(it ->
                                        it.deployment().name().equals("removed") && it.running() + it.draining() == 0));
                assertThat(swell.orders().scale("removed", 1, Optional.empty())).succeedsWithin(LONG);
                assertThatThrownBy(() -> late.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            } finally {
                receiver.resume(null);
            }
            assertThat(late).succeedsWithin(LONG).isEqualTo(large);
        }
    }

    @Test
    void largeMessagesArriveAndLargerOnesFailWithTheLimit() throws Exception {
        for (int size : new int[] {300 << 10, 5 << 20, 8 << 20, 64 << 20}) {
            String text = "x".repeat(size);
            assertThat(call("echo", text, String.class, String.class)).isEqualTo(text);
        }
        assertThatThrownBy(() -> call("echo", "x".repeat(71 << 20), String.class, String.class))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(RequestFailure.class)
                .hasMessageContaining("the request takes 74448896 bytes, more than the 73400320")
                .hasMessageContaining("swell.values.max-size");
        assertThatThrownBy(() -> call("echo", "x".repeat(66 << 20), String.class, String.class))
                .hasMessageContaining("more than the 68157440 of the receiver's swell.values.max-size");
        assertThatThrownBy(
                        () -> call("echo", Collections.nCopies(100_000, new byte[1 << 20]), Object.class, Object.class))
                .hasMessageContaining("[69] makes the value take more than 73400320 bytes");
    }
}
