package io.swell.bench.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.handle.DeploymentHandle;
import io.swell.node.NodeMain;
import io.swell.replica.BehaviorRequest;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/**
 * Main class of the two nodes of the calls bench, the caller and its peer. Each has deployments, an actor and a
 * sharded entity, which answer a number with the same number.
 *
 * <p>Arguments: own port, port of the caller, and port of the peer.
 */
public final class CallNode {

    /** An echo that is asked, like the requests of a deployment, for a number. */
    record Ask(long number, ActorRef<Long> replyTo) {}

    record Counts(long calls, long failed) {}

    /** Calls until a time, with a fixed number of calls in flight, and returns when all have ended. */
    interface Caller {
        Counts call(int inFlight, long endNanos);
    }

    private static final String CONFIGURATION = BenchNode.QUIET + """
            swell.management.enabled = false
            swell.deployments {
              caller { max-ongoing-requests = 1000, replicas = 1 }
              peer { max-ongoing-requests = 1000, replicas = 1 }
              caller-behavior { max-ongoing-requests = 1000, replicas = 1 }
              peer-behavior { max-ongoing-requests = 1000, replicas = 1 }
            }
            akka.actor.serialization-bindings { "io.swell.bench.worker.CallNode$Ask" = jackson-cbor }
            """;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String ACTOR = "bench-echo";

    private record Echo() implements RequestHandler<Long, Long> {
        @Override
        public CompletionStage<Long> handle(Long request, RequestContext context) {
            return CompletableFuture.completedFuture(request);
        }
    }

    /** By kind and receiver, such as {@code ask peer}. */
    private final Map<String, Caller> callers = new HashMap<>();

    private CallNode(int port, int callerPort, int peerPort) {
        String node = port == callerPort ? "caller" : "peer";
        String roles = (port == callerPort ? "controller, " : "") + "handle, replica, " + node;
        ActorSystem<Void> system = NodeMain.start(BenchNode.config(
                port, callerPort, roles, CONFIGURATION + BenchServices.CONFIGURATION + ActorCallers.CONFIGURATION));
        Swell.get(system).registerHandler(node, context -> new Echo());
        Swell.get(system).registerHandler(node + "-behavior", context -> RequestHandler.ofBehavior(echoHandler()));
        Map<String, LongFunction<CompletionStage<Long>>> callable = new HashMap<>();
        BenchServices.start(Swell.get(system), node, callable);
        ActorRef<Ask> echo = system.systemActorOf(echo(), ACTOR, DispatcherSelector.defaultDispatcher());
        ActorCallers actors = new ActorCallers(system, callers);
        actors.startHandles(node);
        actors.startRouters(node, echo);
        for (String called : new String[] {"caller", "peer"}) {
            callable.put("swell " + called, deployment(system, called));
            callable.put("behavior " + called, deployment(system, called + "-behavior"));
            ActorRef<Ask> actor = ActorRefResolver.get(system)
                    .resolveActorRef(
                            BenchNode.address(called.equals("caller") ? callerPort : peerPort) + "/system/" + ACTOR);
            callable.put(
                    "ask " + called,
                    number -> AskPattern.ask(actor, replyTo -> new Ask(number, replyTo), TIMEOUT, system.scheduler()));
            callable.put("entity " + called, ShardedEcho.on(called, system, TIMEOUT));
        }
        callable.forEach((name, called) -> callers.put(name, (inFlight, end) -> callFromThread(called, inFlight, end)));
    }

    public static void main(String[] arguments) {
        CallNode node = new CallNode(
                Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
        new ChildCommands().on("call", node::call).serve();
    }

    private static LongFunction<CompletionStage<Long>> deployment(ActorSystem<?> system, String name) {
        DeploymentHandle<Long, Long> handle = Swell.get(system).handle(name, Long.class, Long.class);
        return number -> handle.call(number, TIMEOUT);
    }

    private static Behavior<BehaviorRequest<Long, Long>> echoHandler() {
        return Behaviors.receiveMessage(asked -> {
            asked.replyTo().tell(StatusReply.success(asked.request()));
            return Behaviors.same();
        });
    }

    static Behavior<Ask> echo() {
        return Behaviors.receiveMessage(ask -> {
            ask.replyTo().tell(ask.number());
            return Behaviors.same();
        });
    }

    private Map<String, ?> call(JsonNode arguments) {
        Caller caller =
                Objects.requireNonNull(callers.get(arguments.get("called").asText()));
        long end = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(arguments.get("millis").asLong());
        Counts counts = caller.call(arguments.get("inFlight").asInt(), end);
        return Map.of("calls", counts.calls(), "failed", counts.failed());
    }

    private static Counts callFromThread(LongFunction<CompletionStage<Long>> called, int inFlight, long end) {
        Semaphore free = new Semaphore(inFlight);
        LongAdder failed = new LongAdder();
        long calls = 0;
        for (; System.nanoTime() - end < 0; calls++) {
            free.acquireUninterruptibly();
            BiConsumer<Long, Throwable> ended = (answer, failure) -> {
                if (failure != null) {
                    failed.increment();
                }
                free.release();
            };
            called.apply(calls).whenCompleteAsync(ended, Runnable::run);
        }
        free.acquireUninterruptibly(inFlight);
        return new Counts(calls, failed.sum());
    }
}
