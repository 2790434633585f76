package io.swell.handle.choice;

import io.swell.handle.replicas.ReplicaLoad;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Chooses the replica for messages. An actor takes one at a time, so a message waits for all that are open there, each for that actor's turn. */
final class ShortestWait {

    /** Bounds the time of a choice. */
    private static final int MOST_COMPARED = 32;

    private ShortestWait() {}

    /**
     * Reserves one message at a replica that fits; null if there is none. Among equals, an idler node decides, or else the
     * longest rest, since an actor may still do work that Swell cannot see.
     */
    static @Nullable ReplicaLoad reserve(
            List<ReplicaLoad> replicas, int max, Predicate<ReplicaLoad> fits, long nowNanos, RandomGenerator random) {
        for (ReplicaLoad best = search(replicas, fits, random); best != null; best = search(replicas, fits, random)) {
            long wait = best.waitNanos();
            ReplicaLoad chosen = PowerOfTwoChoices.orIdler(
                    best, replicas, it -> it.waitNanos() <= wait && fits.test(it), nowNanos, random);
            if (chosen.tryReserve(max)) {
                chosen.setChosenNanos(nowNanos);
                return chosen;
            }
        }
        return null;
    }

    private static @Nullable ReplicaLoad search(
            List<ReplicaLoad> replicas, Predicate<ReplicaLoad> fits, RandomGenerator random) {
        int size = replicas.size();
        int start = size > MOST_COMPARED ? random.nextInt(size) : 0;
        ReplicaLoad best = null;
        long shortest = Long.MAX_VALUE;
        int equals = 0;
        for (int i = 0; i < size && (best == null || i < MOST_COMPARED); i++) {
            ReplicaLoad candidate = replicas.get((start + i) % size);
            long wait = candidate.waitNanos();
            if (wait <= shortest && fits.test(candidate)) {
                equals = best == null || wait < shortest || candidate.chosenNanos() < best.chosenNanos()
                        ? 1
                        : equals + 1;
                boolean isEqual = best != null && candidate.chosenNanos() == best.chosenNanos();
                shortest = wait;
                best = equals == 1 || (isEqual && random.nextInt(equals) == 0) ? candidate : best;
            }
        }
        return best;
    }
}
