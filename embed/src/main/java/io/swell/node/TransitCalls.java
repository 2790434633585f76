package io.swell.node;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.pattern.Patterns;
import io.swell.handle.HandleActor;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.replica.host.ReplicaHostActor;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.PusherCommand;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToIntFunction;

/**
 * Counts the calls and streams that entered at this node, by its HTTP port or its handles, and are still open. They end with the node
 * even if their replicas run elsewhere.
 */
final class TransitCalls {

    /** Shorter calls finish while the node ends. If they counted, a steady flow of them would keep the node for ever. */
    private static final Duration LONG = Duration.ofSeconds(1);

    private static final Duration ASK_LIMIT = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(200);

    private final ActorSystem<?> system;
    private final ActorRef<PusherCommand> pusher;
    private final ToIntFunction<Duration> atHttpPort;

    /** @param atHttpPort counts the requests that have been open for at least the given time */
    TransitCalls(ActorSystem<?> system, ActorRef<PusherCommand> pusher, ToIntFunction<Duration> atHttpPort) {
        this.system = system;
        this.pusher = pusher;
        this.atHttpPort = atHttpPort;
    }

    /** Keeps telling the host how many are long, until the system ends. */
    void reportTo(ActorRef<HostCommand> host, Duration interval) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        interval,
                        interval,
                        () -> count(LONG, 1).thenAccept(calls -> host.tell(new ReplicaHostActor.CallsInTransit(calls))),
                        system.executionContext());
    }

    /** Completes when none is open, or when the limit has passed. */
    CompletionStage<Done> awaitNone(Duration limit) {
        return awaitNone(System.nanoTime() + limit.toNanos());
    }

    private CompletionStage<Done> awaitNone(long endNanos) {
        return count(Duration.ZERO, 0)
                .thenCompose(calls -> calls == 0 || System.nanoTime() - endNanos >= 0
                        ? CompletableFuture.completedFuture(Done.getInstance())
                        : Patterns.after(POLL, system, () -> awaitNone(endNanos)));
    }

    /**
     * No sum, since most calls at the HTTP port are at a handle too.
     *
     * @param ifUnknown for the handles if an actor does not answer, as after the process has left once
     */
    private CompletionStage<Integer> count(Duration age, int ifUnknown) {
        return AskPattern.ask(pusher, MetricsPusherActor.GetBusyHandles::new, ASK_LIMIT, system.scheduler())
                .thenCompose(handles -> handles.refs().stream()
                        .map(handle -> count(handle, age))
                        .reduce(
                                CompletableFuture.completedFuture(0),
                                (some, more) -> some.thenCombine(more, Integer::sum)))
                .handle((atHandles, failure) ->
                        Math.max(failure == null ? atHandles : ifUnknown, atHttpPort.applyAsInt(age)));
    }

    private CompletionStage<Integer> count(ActorRef<HandleCommand> handle, Duration age) {
        return AskPattern.ask(
                handle, replyTo -> new HandleActor.CountOpen(age, replyTo), ASK_LIMIT, system.scheduler());
    }
}
