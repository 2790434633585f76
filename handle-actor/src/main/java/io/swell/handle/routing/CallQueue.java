package io.swell.handle.routing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one handle that wait for a slot: by {@linkplain io.swell.shared.trace.CallChain#rank rank}, then in order of
 * arrival.
 *
 * <p>An attempt that can use only certain replicas is <i>parked</i> while they are full, so that it holds up no other.
 */
final class CallQueue {

    /** The first of the attempts that wait for these replicas. */
    record Parked(List<ReplicaLoad> replicas, Attempt first) {}

    /** In all queues of this JVM, which share its memory. */
    private static final LongAdder ALL_WAITING = new LongAdder();

    private final Lanes forAny = new Lanes();
    private Map<List<ReplicaLoad>, Lanes> parked = Map.of();
    private int size;

    static long allWaiting() {
        return ALL_WAITING.sum();
    }

    void add(Attempt attempt) {
        forAny.add(attempt, attempt.call().rank());
        size++;
        ALL_WAITING.increment();
    }

    void remove(Attempt attempt) {
        unlink(attempt);
        size--;
        ALL_WAITING.decrement();
    }

    int size() {
        return size;
    }

    /**
     * The attempt to serve next, of those that are not parked. That is the one of the highest rank that has waited longest,
     * until it has used half of the time that it can wait: then the newest is served.
     *
     * @param responseNanos how long a replica usually needs
     */
    @Nullable
    Attempt next(long responseNanos, long nowNanos) {
        Attempt first = forAny.first();
        return first != null
                        && 2 * first.call().ageNanos(nowNanos) > first.call().timeoutNanos() - responseNanos
                ? forAny.last()
                : first;
    }

    /** The oldest attempt of the highest rank, or else a parked one; null if none waits. */
    @Nullable
    Attempt first() {
        Attempt first = forAny.first();
        return first != null || size == 0 ? first : parked().get(0).first();
    }

    /** Whether all waiting attempts are parked. */
    boolean hasOnlyParked() {
        return size > 0 && forAny.first() == null;
    }

    /** The attempt that gives way to one of this rank if the queue is full; null if none does. */
    @Nullable
    Attempt displacedBy(int rank) {
        return forAny.lastBelow(rank);
    }

    void park(Attempt attempt, List<ReplicaLoad> replicas) {
        unlink(attempt);
        if (parked.isEmpty()) {
            parked = new LinkedHashMap<>();
        }
        parked.computeIfAbsent(replicas, key -> new Lanes())
                .add(attempt, attempt.call().rank());
    }

    /** One entry for each set of replicas for which attempts wait, highest rank first. */
    List<Parked> parked() {
        if (parked.isEmpty()) {
            return List.of();
        }
        parked.values().removeIf(lanes -> lanes.first() == null);
        return parked.entrySet().stream()
                .map(entry -> new Parked(
                        entry.getKey(), Objects.requireNonNull(entry.getValue().first())))
                .sorted((one, other) ->
                        other.first().call().rank() - one.first().call().rank())
                .toList();
    }

    /** Returns all parked attempts to the queue. */
    void unpark() {
        for (Lanes lanes : parked.values()) {
            for (Attempt attempt = lanes.last(); attempt != null; attempt = lanes.last()) {
                unlink(attempt);
                forAny.add(attempt, attempt.call().rank());
            }
        }
        parked = Map.of();
    }

    private static void unlink(Attempt attempt) {
        if (attempt.lane == null) {
            throw new IllegalStateException("this attempt does not wait");
        }
        attempt.lane.remove(attempt);
    }
}
