package io.swell.replica.gate;

import io.swell.shared.protocol.hosts.HostHeap;

/** Tells what an actor's first job of one kind may have kept, by how much more it has allocated than later ones do. Pure; sizes are bytes. */
final class FirstUse {

    /** Loading a few classes allocates about this much. */
    static final long NOISE = HostHeap.MIB;

    private static final int JOBS_IN_MEAN = 8;

    private final Survival survival;
    private long laterJobs;
    private double laterBytes;

    /** By the latest collection that has followed such a job. */
    private long mostKept = Long.MAX_VALUE;

    FirstUse(Survival survival) {
        this.survival = survival;
    }

    void laterJobEnded(long allocated) {
        laterBytes += ((double) allocated - laterBytes) / (double) Math.min(++laterJobs, JOBS_IN_MEAN);
    }

    boolean knowsLaterJobs() {
        return laterJobs > 0;
    }

    /** 0 for a job that still runs, or that differs from later ones only as those do among themselves. */
    long excessOf(GatedJob first) {
        long excess = !knowsLaterJobs() && survival.makesGarbage()
                ? survival.held(first.allocatedBytes)
                : first.allocatedBytes - (long) laterBytes;
        return first.hasEnded && excess >= Math.max(NOISE, laterBytes) ? excess : 0;
    }

    long keptBy(GatedJob first) {
        return Math.min(mostKept, excessOf(first));
    }

    void keepsAtMost(long bytes) {
        mostKept = bytes;
    }
}
