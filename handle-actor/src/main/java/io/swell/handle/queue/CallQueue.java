package io.swell.handle.queue;

import io.swell.handle.replicas.ReplicaLoad;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one handle that wait for a slot: by {@linkplain io.swell.shared.trace.CallChain#rank rank}, then in order of
 * arrival.
 *
 * <p>An attempt that can use only certain replicas is <i>parked</i> while they are full, so that it holds up no other. Under {@link
 * Overload}, one with too little time left is <i>deferred</i>: it gets a slot only if no other of its rank waits. Neither makes
 * another attempt wait longer.
 */
public final class CallQueue {

    /** The first of the attempts that wait for these replicas. */
    public record Parked(List<ReplicaLoad> replicas, Attempt first) {}

    private final Lanes forAny = new Lanes();
    private final Lanes deferred = new Lanes();
    private Map<List<ReplicaLoad>, Lanes> parked = Map.of();
    private int size;

    public void add(Attempt attempt) {
        attempt.inOrder();
        forAny.add(attempt);
        size++;
    }

    public void remove(Attempt attempt) {
        Lanes.remove(attempt);
        size--;
    }

    public int size() {
        return size;
    }

    /**
     * Defers the attempts at the front that have less time left than this, and takes back those that have more. A timeout that
     * was shorter from the start is no reason: such a request may be a quick one.
     */
    public void defer(long neededNanos, long nowNanos) {
        for (Attempt it = deferred.last();
                it != null && !it.call().isShortOf(neededNanos, nowNanos);
                it = deferred.last()) {
            Lanes.remove(it);
            it.inOrder();
            forAny.add(it);
        }
        for (Attempt it = forAny.first();
                it != null && it.call().isShortOf(neededNanos, nowNanos);
                it = forAny.first()) {
            Lanes.remove(it);
            it.deferred();
            deferred.add(it);
        }
    }

    /** The attempt to serve next, of those that are not parked. Of deferred ones that is the newest, which has the best chance. */
    public @Nullable Attempt next() {
        Attempt oldest = forAny.first();
        Attempt newest = deferred.last();
        return oldest == null || (newest != null && newest.level() > oldest.level()) ? newest : oldest;
    }

    /** The next attempt, or else a parked one; null if none waits. */
    public @Nullable Attempt first() {
        Attempt next = next();
        return next != null || size == 0 ? next : parked().getFirst().first();
    }

    /** Whether all waiting attempts are parked. */
    public boolean hasOnlyParked() {
        return size > 0 && next() == null;
    }

    /** The attempt that gives way to one of this rank if the queue is full; null if none does. */
    public @Nullable Attempt displacedBy(int rank) {
        Attempt ordinary = forAny.lastBelow(rank);
        Attempt late = deferred.lastBelow(rank);
        return ordinary == null || (late != null && late.level() < ordinary.level()) ? late : ordinary;
    }

    public void park(Attempt attempt, List<ReplicaLoad> replicas) {
        Lanes.remove(attempt);
        attempt.inOrder();
        if (parked.isEmpty()) {
            parked = new LinkedHashMap<>();
        }
        parked.computeIfAbsent(replicas, key -> new Lanes()).add(attempt);
    }

    /** One entry for each set of replicas for which attempts wait, highest rank first. */
    public List<Parked> parked() {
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
    public void unpark() {
        for (Lanes lanes : parked.values()) {
            for (Attempt attempt = lanes.last(); attempt != null; attempt = lanes.last()) {
                Lanes.remove(attempt);
                forAny.add(attempt);
            }
        }
        parked = Map.of();
    }
}
