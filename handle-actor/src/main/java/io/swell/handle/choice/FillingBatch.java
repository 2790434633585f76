package io.swell.handle.choice;

import io.swell.handle.replicas.ReplicaLoad;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the replica whose batch is filling, so that this process sends its next requests there too. Further requests follow until
 * the batch is full or has probably begun to run. Spread evenly, they would leave every replica with a small batch. Shared by the
 * handles of a deployment, on several threads.
 */
final class FillingBatch {

    private @Nullable ReplicaLoad replica;
    private int missing;
    private long untilNanos;

    /** Reserves a slot there, as {@link PowerOfTwoChoices#reserve} does; null if no batch is filling or the replica has no room. */
    synchronized @Nullable ReplicaLoad join(int max, Predicate<ReplicaLoad> fits, long nowNanos) {
        if (replica == null
                || missing == 0
                || nowNanos - untilNanos >= 0
                || !fits.test(replica)
                || !replica.tryReserve(max)) {
            return null;
        }
        missing--;
        return replica;
    }

    /** The first request of a batch goes to this replica. */
    synchronized void begin(ReplicaLoad at, int size, long endNanos) {
        replica = at;
        missing = size - 1;
        untilNanos = endNanos;
    }
}
