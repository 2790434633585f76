package io.swell.node.shutdown;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.node.health.NodeHealth;
import io.swell.replica.host.ReplicaHostActor;
import io.swell.shared.config.LongestJob;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;

/**
 * Counts the calls and streams that entered at this node, by its HTTP port or its handles, and are still open. They end with the node
 * even if their replicas run elsewhere.
 *
 * <p>A wait is only for the calls that began before it. Entities and singletons go on calling until the node shuts down, so a wait for
 * all calls would never end.
 */
final class TransitCalls {

    /** Shorter calls finish while the node ends. */
    private static final Duration LONG = Duration.ofSeconds(1);

    private static final Duration ASK_LIMIT = Duration.ofSeconds(3);

    /** The least time that a stream gets under a written {@code longest-job}. */
    private static final Duration STREAM_LIMIT = Duration.ofMinutes(10);

    private final ActorSystem<?> system;
    private final ActorRef<PusherCommand> pusher;
    private final ToIntFunction<Duration> atHttpPort;

    /** @param atHttpPort counts the requests that have been open for at least the given time */
    TransitCalls(ActorSystem<?> system, ActorRef<PusherCommand> pusher, ToIntFunction<Duration> atHttpPort) {
        this.system = system;
        this.pusher = pusher;
        this.atHttpPort = atHttpPort;
    }

    /** Keeps telling the host how many its pool must wait for, until the system ends. */
    void reportTo(ActorRef<HostCommand> host, ReplicaHostSettings settings, Duration longestJob) {
        Duration streamLimit = LongestJob.written(system.settings().config())
                .map(_ -> longer(STREAM_LIMIT, longestJob))
                .orElse(ChronoUnit.FOREVER.getDuration());
        Duration untilCallsStop = settings.servesCallers() ? ReplicaHostActor.UNTIL_CALLS_STOP : Duration.ZERO;
        AtomicLong unsealedNanos = new AtomicLong(System.nanoTime());
        Runnable report = () -> {
            if (!NodeHealth.get(system).isSealed()) {
                unsealedNanos.set(System.nanoTime());
            }
            Duration age = longer(
                    LONG, since(unsealedNanos.get()).minus(untilCallsStop).minus(settings.reportInterval()));
            count(age, streamLimit, true, 1).thenAccept(calls -> host.tell(new ReplicaHostActor.CallsInTransit(calls)));
        };
        system.scheduler()
                .scheduleWithFixedDelay(
                        settings.reportInterval(), settings.reportInterval(), report, DefaultThreads.context(system));
    }

    /** Completes when those that are open now have ended, or when the limit has passed. */
    CompletionStage<Done> awaitOpen(Duration limit, Duration streamLimit) {
        return awaitOpen(limit, streamLimit, limit);
    }

    /** The same with a shorter limit for the messages of routers. */
    CompletionStage<Done> awaitOpen(Duration limit, Duration streamLimit, Duration messageLimit) {
        long beganNanos = System.nanoTime();
        return Polling.until(system, limit, () -> {
                    Duration age = since(beganNanos);
                    return count(age, streamLimit, age.compareTo(messageLimit) < 0, 0)
                            .thenApply(calls -> calls == 0);
                })
                .thenApply(_ -> Done.getInstance());
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static Duration longer(Duration one, Duration other) {
        return Collections.max(List.of(one, other));
    }

    /**
     * No sum, since most calls at the HTTP port are at a handle too.
     *
     * @param streamLimit if the age is above it, only unanswered calls of handles count
     * @param ifUnknown for the handles if an actor does not answer, as after the process has left once
     */
    private CompletionStage<Integer> count(Duration age, Duration streamLimit, boolean withMessages, int ifUnknown) {
        boolean withStreams = age.compareTo(streamLimit) < 0;
        return AskPattern.ask(pusher, MetricsPusherActor.GetBusyHandles::new, ASK_LIMIT, system.scheduler())
                .thenCompose(handles -> handles.refs().stream()
                        .map(handle -> count(handle, age, withStreams, withMessages))
                        .reduce(
                                CompletableFuture.completedFuture(0),
                                (some, more) -> some.thenCombine(more, Integer::sum)))
                .handle((atHandles, failure) -> Math.max(
                        failure == null ? atHandles : ifUnknown, withStreams ? atHttpPort.applyAsInt(age) : 0));
    }

    private CompletionStage<Integer> count(
            ActorRef<HandleCommand> handle, Duration age, boolean withStreams, boolean withMessages) {
        return AskPattern.ask(
                handle,
                replyTo -> new HandleActor.CountOpen(age, withStreams, withMessages, replyTo),
                ASK_LIMIT,
                system.scheduler());
    }
}
