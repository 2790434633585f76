package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import io.swell.replica.BehaviorRequest;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.shared.protocol.ChainStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Actors that call other deployments. Caller and callee are always on different nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NestedActorsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int BURST = 20;

    /** How an actor passes a request on. */
    enum Way {
        WITHIN,
        TURN,
        CHILD,
        ROUTER;

        String deployment(String role) {
            return role + "-" + name().toLowerCase(Locale.ROOT);
        }
    }

    record Hop(int left, ActorRef<Integer> replyTo) {}

    private record Held(RequestContext request, CompletableFuture<Integer> answer) {}

    private final int seed = FreePorts.one();
    private final BlockingQueue<Held> held = new LinkedBlockingQueue<>();
    private final BlockingQueue<RequestContext> entered = new LinkedBlockingQueue<>();

    private final Swell near = node(seed, "controller, replica, handle", "orders", "stock")
            .handler("front-within", replica -> handler(Way.WITHIN, "ledger", entered::add))
            .handler("shop", replica -> handler(Way.TURN, "till", request -> {}))
            .actor("kiosk", Hop.class, asking("clerk"))
            .handler("front-turn", replica -> handler(Way.TURN, "ledger", entered::add))
            .start();

    private final Swell far = node(0, "replica, handle", "stock", "orders")
            .handler("ledger", replica -> ledger())
            .handler("till", replica -> till())
            .actor("clerk", Hop.class, clerk())
            .start();

    private static RequestHandler<Integer, Integer> till() {
        return (hops, request) -> new CompletableFuture<Integer>().completeOnTimeout(0, 200, TimeUnit.MILLISECONDS);
    }

    private RequestHandler<Integer, Integer> ledger() {
        return (hops, request) -> {
            CompletableFuture<Integer> answer = new CompletableFuture<>();
            request.onAbandoned(() -> answer.complete(-1));
            held.add(new Held(request, answer));
            return answer;
        };
    }

    private NodeBuilder node(int port, String roles, String own, String other) {
        String cycles = Stream.of(Way.values())
                .flatMap(way -> Stream.of(way.deployment(own), way.deployment(other)))
                .map(name ->
                        name + " { max-ongoing-requests = 1, autoscaling.max-replicas = 1, resources.memory = 1MiB }")
                .collect(Collectors.joining(", "));
        NodeBuilder node = Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = %d
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
                swell { cluster.state-folder = null, replica-host.resources.cpu = 100 }
                swell.deployments { front-within {}, front-turn {}, ledger {}, %s }
                swell.deployments.shop.autoscaling { max-replicas = 1, slo.wait = 100ms }
                swell.deployments.kiosk.autoscaling { max-replicas = 1, slo.wait = 100ms }
                swell.deployments.clerk { max-ongoing-requests = 1, autoscaling.max-replicas = 1 }
                swell.deployments.till { max-ongoing-requests = 1, autoscaling.max-replicas = 1 }
                """.formatted(port, seed, roles, cycles)));
        for (Way way : List.of(Way.WITHIN, Way.TURN, Way.CHILD)) {
            node.handler(way.deployment(own), replica -> handler(way, way.deployment(other), request -> {}));
        }
        return node.actor(Way.ROUTER.deployment(own), Hop.class, asking(Way.ROUTER.deployment(other)));
    }

    /** A request is the number of hops that it has yet to make. */
    private static RequestHandler<Integer, Integer> handler(Way way, String next, Consumer<RequestContext> entered) {
        return RequestHandler.ofBehavior(
                Integer.class, Integer.class, Behaviors.<BehaviorRequest<Integer, Integer>>setup(context -> {
                    var handle = context.spawn(
                            Swell.get(context.getSystem()).handleBehavior(next, Integer.class, Integer.class), "next");
                    Function<BehaviorRequest<Integer, Integer>, Behavior<BehaviorRequest<Integer, Integer>>> passOn =
                            call -> {
                                handle.tell(new ActorHandle.Call<>(call.request() - 1, call.replyTo()));
                                return Behaviors.same();
                            };
                    ActorRef<BehaviorRequest<Integer, Integer>> child =
                            context.spawn(Behaviors.receiveMessage(passOn::apply), "child");
                    return Behaviors.receiveMessage(call -> {
                        entered.accept(call.context());
                        if (call.request() == 0) {
                            call.replyTo().tell(StatusReply.success(0));
                        } else if (way == Way.CHILD) {
                            child.tell(call);
                        } else {
                            return way == Way.WITHIN
                                    ? call.context().within(() -> passOn.apply(call))
                                    : passOn.apply(call);
                        }
                        return Behaviors.same();
                    });
                }));
    }

    private static Routee<Hop> asking(String next) {
        return Routee.of(routee(next)).withReplyTo(Hop.class, Hop::replyTo, (hop, to) -> new Hop(hop.left(), to));
    }

    private static Behavior<Hop> clerk() {
        return Behaviors.receiveMessage(hop -> {
            Thread.sleep(200); // its work
            hop.replyTo().tell(0);
            return Behaviors.same();
        });
    }

    private static Behavior<Hop> routee(String next) {
        return Behaviors.setup(context -> {
            ActorRef<Hop> router = context.spawn(Swell.get(context.getSystem()).router(next, Hop.class), "next");
            return Behaviors.receiveMessage(hop -> {
                if (hop.left() == 0) {
                    hop.replyTo().tell(0);
                } else {
                    context.ask(
                            Integer.class,
                            router,
                            PATIENCE.multipliedBy(2),
                            to -> new Hop(hop.left() - 1, to),
                            (reply, failure) -> new Hop(0, hop.replyTo()));
                }
                return Behaviors.same();
            });
        });
    }

    @AfterAll
    void stop() {
        CompletableFuture<Void> other = CompletableFuture.runAsync(far::close);
        near.close();
        other.join();
    }

    private CompletableFuture<Integer> callFront(Way way, Duration timeout) {
        CallOptions options =
                CallOptions.defaults().withTimeout(timeout).withRequestId("r1").withBaggage("tenant", "acme");
        return near.handle(way.deployment("front"), Integer.class, Integer.class)
                .call(options, 1)
                .toCompletableFuture();
    }

    private static <T> T next(BlockingQueue<T> events) throws InterruptedException {
        return Objects.requireNonNull(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "nothing has arrived");
    }

    @Test
    void aCallInsideWithinInheritsIdBaggageDeadlineAndCancellation() throws Exception {
        CompletableFuture<Integer> call = callFront(Way.WITHIN, Duration.ofSeconds(45));
        next(entered);
        Held nested = next(held);

        assertThat(nested.request().requestId()).isEqualTo("r1");
        assertThat(nested.request().baggage()).containsEntry("tenant", "acme");
        assertThat(nested.request().remaining()).isLessThan(Duration.ofSeconds(45));
        call.cancel(false);
        assertThat(nested.answer()).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(-1);
    }

    @Test
    void aCallOutsideWithinOutlivesItsRequest() throws Exception {
        CompletableFuture<Integer> call = callFront(Way.TURN, Duration.ofSeconds(45));
        RequestContext outer = next(entered);
        Held nested = next(held);
        assertThat(nested.request().remaining()).isGreaterThan(outer.remaining().plusSeconds(10));

        CompletableFuture<Boolean> abandoned = new CompletableFuture<>();
        outer.onAbandoned(() -> abandoned.complete(true));
        call.cancel(false);
        assertThat(abandoned).succeedsWithin(PATIENCE);
        // A cancellation would take the same way as this later call.
        CompletableFuture<Integer> later = callFront(Way.TURN, PATIENCE);
        next(entered);
        next(held).answer().complete(7);

        assertThat(later).succeedsWithin(PATIENCE).isEqualTo(7);
        assertThat(nested.answer().complete(0)).as("it was still open").isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aBurstPassesACycleOfActorsWithOneSlotEachAndTheStatusListsItsEdges(Way way) {
        Supplier<CompletionStage<Integer>> calls = callsOf(way, way.deployment("orders"), way == Way.CHILD ? 2 : 5);

        burst(calls, BURST);

        ChainStatus chain = awaitStatus(
                        way.deployment("orders"),
                        () -> burst(calls, 1),
                        it -> it.chain()
                                .filter(known -> !known.callers().isEmpty()
                                        && !known.callees().isEmpty())
                                .isPresent())
                .chain()
                .orElseThrow();
        assertThat(Stream.concat(chain.callers().stream(), chain.callees().stream()))
                .extracting(ChainStatus.Edge::deployment)
                .containsOnly(way.deployment("stock"));
    }

    @ParameterizedTest
    @CsvSource({"TURN, shop, till", "ROUTER, kiosk, clerk"})
    void theWaitOfANestedCallMakesItsRequestLateAndTheStatusNamesTheLink(Way way, String first, String last) {
        Supplier<CompletionStage<Integer>> calls = callsOf(way, first, 1);
        // Its slots take all five, so that they wait nowhere but at its callee.
        DeploymentStatus status = awaitStatus(
                first,
                () -> burst(calls, 5),
                it -> it.lateness()
                                .filter(late -> late.cause().equals("callee"))
                                .isPresent()
                        && it.degraded());

        assertThat(status.detail()).contains("they wait over 100ms for " + last + ", which is at max-replicas");
        assertThat(status.chain().orElseThrow().waitsFor()).isEqualTo(last);
    }

    private static void burst(Supplier<CompletionStage<Integer>> calls, int size) {
        CompletableFuture<?>[] all = Stream.generate(calls)
                .limit(size)
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture<?>[]::new);
        assertThat(CompletableFuture.allOf(all)).succeedsWithin(PATIENCE);
    }

    private DeploymentStatus awaitStatus(String name, Runnable load, Predicate<DeploymentStatus> condition) {
        for (long end = System.nanoTime() + PATIENCE.toNanos(); ; load.run()) {
            DeploymentStatus status = near.status(PATIENCE).toCompletableFuture().join().deployments().stream()
                    .filter(it -> it.deployment().name().equals(name))
                    .findAny()
                    .orElseThrow();
            if (condition.test(status)) {
                return status;
            }
            assertThat(end - System.nanoTime()).as("time left for %s", status).isPositive();
        }
    }

    private Supplier<CompletionStage<Integer>> callsOf(Way way, String name, int hops) {
        if (way != Way.ROUTER) {
            var handle = near.handle(name, Integer.class, Integer.class);
            return () -> handle.call(hops);
        }
        ActorRef<Hop> router = near.system().systemActorOf(near.router(name, Hop.class), name, Props.empty());
        return () -> AskPattern.ask(
                router, to -> new Hop(hops, to), PATIENCE, near.system().scheduler());
    }
}
