package io.swell.node.context;

import static io.swell.node.context.TenantLibrary.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.DeadLetter;
import akka.actor.RepointableActorRef;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.handle.ActorHandle;
import io.swell.handle.RouterOptions;
import io.swell.replica.Batcher;
import io.swell.replica.KeyedCache;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

/**
 * Sends bursts that must wait for their replica, from its node and from another. Each request names its caller's tenant, and all code that
 * runs for it compares that with the tenant of its thread.
 */
final class TenantCalls implements AutoCloseable {

    private static final int BURST = 30;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String SETTINGS = """
            akka.remote.artery { canonical { hostname = "127.0.0.1", port = 0 }, bind.bind-timeout = 2m }
            swell.cluster.private-network = true
            akka { logger-startup-timeout = 2m, actor.creation-timeout = 2m, coordinated-shutdown.exit-jvm = off }
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 2m, jmx.enabled = off }
            swell.management.enabled = false
            swell.replica-host.resources.cpu = 8
            swell.deployments { desk.max-ongoing-requests = 4, echo.max-ongoing-requests = 1, classic.max-ongoing-requests = 1 }
            swell.deployments.typed { max-ongoing-requests = auto, autoscaling { min-replicas = 0, initial-replicas = 0, max-replicas = 1 } }
            """;

    public interface Desk {
        CompletionStage<String> batched(String tenant);

        CompletionStage<String> cached(String tenant);

        CompletionStage<String> later(String tenant);

        Flow.Publisher<String> streamed(String tenant);
    }

    private final TenantLibrary library;
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final Semaphore ended = new Semaphore(0);
    private final List<Swell> nodes;
    private volatile CompletableFuture<Void> allSent = new CompletableFuture<>();

    TenantCalls(TenantLibrary library) {
        this.library = library;
        RequestHandler<String, String> echo = (tenant, request) -> {
            check("a handler", tenant);
            return allSent.thenApply(sent -> tenant);
        };
        Swell workers = node("").handler("echo", replica -> echo)
                .service("desk", Desk.class, Clerk::new)
                .actor("typed", String.class, this::typed)
                .actor("classic", String.class, akka.actor.Props.create(Classic.class, () -> new Classic(this)))
                .start();
        String joining = "akka.cluster { roles = [handle], seed-nodes = [\"%s\"] }";
        nodes = List.of(node(joining.formatted(workers.system().address())).start(), workers);
    }

    /** Takes a {@link TenantLibrary}, and whether an agent passes contexts through mailboxes. */
    public static void main(String[] arguments) {
        try {
            TenantCalls calls = new TenantCalls(TenantLibrary.valueOf(arguments[0]));
            calls.checkCalls();
            if (Boolean.parseBoolean(arguments[1])) {
                calls.checkMessages();
            }
            Runtime.getRuntime().halt(0);
        } catch (Throwable failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private NodeBuilder node(String more) {
        return Swell.node(ConfigFactory.parseString(SETTINGS + more))
                .interceptCalls(call -> call.onEnd(checkLater("the end of a call")))
                .interceptRequests(request -> request.onEnd(checkLater("the end of a request")));
    }

    void checkCalls() throws Exception {
        for (Swell node : nodes) {
            try (var echo = node.handle("echo", String.class, String.class)) {
                burst(tenant -> echo.call(tenant, PATIENCE).thenAccept(it -> end("an answer", it)));
            }
            Desk desk = node.client("desk", Desk.class);
            burst(tenant -> desk.batched(tenant).thenAccept(it -> end("a service's answer", it)));
            burst(tenant -> desk.later(tenant).thenAccept(it -> end("a service's answer", it)));
            burst(tenant -> desk.cached(tenant).thenAccept(it -> end("a service's answer", it)));
            burst(tenant ->
                    JdkFlowAdapter.flowPublisherToFlux(desk.streamed(tenant)).subscribe(it -> end("a subscriber", it)));
        }
    }

    private void checkMessages() throws Exception {
        for (Swell node : nodes) {
            var handle = spawn(node, node.handleBehavior("echo", String.class, String.class));
            ActorRef<StatusReply<String>> replyTo = spawn(node, Behaviors.receiveMessage(reply -> {
                end("a spawned handle's reply", reply.getValue());
                return Behaviors.same();
            }));
            burst(tenant -> handle.tell(new ActorHandle.Call<>(tenant, replyTo)));
            burst(spawn(node, node.router("typed", String.class))::tell);
            burst(spawn(node, node.router("classic", String.class))::tell);
            ActorRef<DeadLetter> letters = spawn(node, Behaviors.receiveMessage(letter -> {
                if (letter.message() instanceof String tenant) {
                    end("a dead letter", tenant);
                }
                return Behaviors.same();
            }));
            node.system().classicSystem().eventStream().subscribe(Adapter.toClassic(letters), DeadLetter.class);
            RouterOptions impatient = RouterOptions.defaults().withTimeout(Duration.ofMillis(200));
            burst(spawn(node, node.router("absent", String.class, impatient))::tell);
        }
    }

    /** OpenTelemetry's agent gives no context to messages for a top-level actor that has not started. */
    private static <M> ActorRef<M> spawn(Swell node, Behavior<M> behavior) {
        ActorRef<M> actor =
                node.system().systemActorOf(behavior, UUID.randomUUID().toString(), Props.empty());
        Awaitility.await().atMost(PATIENCE).until(((RepointableActorRef) Adapter.toClassic(actor))::isStarted);
        return actor;
    }

    /** Every third caller has no context. */
    private void burst(Consumer<String> send) throws Exception {
        allSent = new CompletableFuture<>();
        for (int i = 1; i <= BURST; i++) {
            String tenant = i % 3 == 0 ? NOBODY : "tenant" + i;
            library.as(tenant, () -> {
                send.accept(tenant);
                return check("the caller", tenant);
            });
        }
        allSent.complete(null);
        assertThat(ended.tryAcquire(BURST, PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as("all have ended")
                .isTrue();
        assertThat(wrong.stream().limit(10)).isEmpty();
    }

    private String check(String place, String tenant) {
        if (!library.tenant().equals(tenant)) {
            wrong.add(place + " for " + tenant + " ran as " + library.tenant());
        }
        return tenant;
    }

    private Consumer<Throwable> checkLater(String place) {
        String tenant = library.tenant();
        return failure -> check(place, tenant);
    }

    private void end(String place, String tenant) {
        check(place, tenant);
        ended.release();
    }

    private void turn(String place, String tenant) {
        allSent.join();
        end(place, tenant);
    }

    private Behavior<String> typed() {
        return Behaviors.setup(context -> {
            check("the start of an actor", NOBODY);
            return Behaviors.receiveMessage(tenant -> {
                turn("a typed actor", tenant);
                return Behaviors.same();
            });
        });
    }

    private static final class Classic extends AbstractActor {
        private final TenantCalls calls;

        Classic(TenantCalls calls) {
            this.calls = calls;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, tenant -> calls.turn("a classic actor", tenant))
                    .build();
        }
    }

    private final class Clerk implements Desk {
        private final Batcher<String, String> batches;
        private final KeyedCache<String, String> cache;
        private final Executor executor;

        Clerk(ReplicaContext replica) {
            executor = replica.executor();
            batches = Batcher.of(replica, tenants -> {
                check("a batch", NOBODY);
                allSent.join();
                return tenants;
            });
            cache = KeyedCache.of(replica, 1, tenant -> {
                allSent.join();
                return check("a load", tenant);
            });
        }

        @Override
        public CompletionStage<String> batched(String tenant) {
            return batches.submit(check("a method", tenant)).thenApply(it -> check("a batch's answer", it));
        }

        @Override
        public CompletionStage<String> cached(String tenant) {
            return cache.getAsync(tenant).thenApply(lease -> {
                lease.close();
                return check("a lease", tenant);
            });
        }

        @Override
        public CompletionStage<String> later(String tenant) {
            CompletableFuture<String> answer = new CompletableFuture<>();
            executor.execute(() -> answer.complete(check("a task", tenant)));
            return answer;
        }

        @Override
        public Flow.Publisher<String> streamed(String tenant) {
            check("a blocking method", tenant);
            return JdkFlowAdapter.publisherToFlowPublisher(
                    Flux.fromStream(Stream.of(tenant)).map(it -> check("a stream", it)));
        }
    }

    @Override
    public void close() {
        nodes.forEach(Swell::close);
    }
}
