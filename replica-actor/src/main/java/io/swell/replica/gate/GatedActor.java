package io.swell.replica.gate;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One actor, as its {@link JobGate} knows it. Guarded by the gate's lock. */
public final class GatedActor {

    /** Null unless it replaces a routee of a pool. */
    final @Nullable FirstJobs pool;

    final Runnable wake;

    /** Its first job of each kind, open or ended. */
    final Map<JobKind, GatedJob> firstJobs = new HashMap<>(2);

    boolean isDraining;

    /** The kind of job for whose {@link KeptHeap} the node has no room; null for none. */
    volatile @Nullable JobKind lacksHeapFor;

    /** @param wake runs when it may take messages again */
    public GatedActor(@Nullable FirstJobs pool, Runnable wake) {
        this.pool = pool;
        this.wake = wake;
    }

    /** Whether it takes no messages until the node's heap has more room. Thread-safe. */
    public boolean lacksHeap() {
        return lacksHeapFor != null;
    }

    boolean takesMessages() {
        return !isDraining && !lacksHeap();
    }

    /** What it is taken to keep of its first jobs. */
    long keptBytes() {
        return firstJobs.values().stream()
                .mapToLong(job -> job.kind.firstUse.keptBy(job))
                .sum();
    }
}
