package io.swell.replica.gate;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the jobs of one pool whose kind is new. Until a job of a kind has ended, its heap is not known, and only the size of the program's
 * own pool is known to fit. Guarded by the lock of the pool's {@link JobGate}.
 */
public final class FirstJobs {

    private final int most;

    /** The open jobs that began before their kind was known, and what stands for the replica of each. */
    private final Map<GatedJob, Runnable> open = new HashMap<>();

    /** @param poolSize the actors that the program has given its pool */
    public FirstJobs(int poolSize) {
        this.most = Math.max(1, poolSize);
    }

    int size() {
        return most;
    }

    /** Replicas are counted, since an actor runs one job at a time. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    boolean hasRoom(JobKind kind, Runnable replica) {
        if (kind.isKnown()) {
            return true;
        }
        open.keySet().removeIf(job -> job.hasEnded);
        long others = open.entrySet().stream()
                .filter(each -> each.getKey().kind == kind && each.getValue() != replica)
                .map(Map.Entry::getValue)
                .distinct()
                .count();
        return others < most;
    }

    void add(GatedJob job, Runnable replica) {
        if (!job.kind.isKnown()) {
            open.put(job, replica);
        }
    }
}
