package io.swell.replica.gate;

import io.swell.replica.gate.NodeProbe.Activity;
import io.swell.replica.processors.CallWaits;
import org.jspecify.annotations.Nullable;

/**
 * One request while a thread works on it, or is about to. It ends when its actor's turn or its method returns; what futures do later is not
 * seen. Guarded by the lock of its {@link JobGate}. Times are in nanoseconds.
 */
public final class GatedJob implements CallWaits.Threads {

    /** A job that has run or waited for a processor for so long is long. Sharing a core delays shorter ones little. */
    static final long LONG_NANOS = 1_000_000_000;

    /** It must also have used this CPU time: on a crowded node, a short job waits long for a processor. */
    private static final long LONG_CPU_NANOS = 50_000_000;

    /** Native code computes if it uses this share of a processor, which is below the smallest usual CPU limit. */
    private static final double NATIVE_SHARE = 0.08;

    /** From this share of its time on, a job computes. */
    private static final double COMPUTING_SHARE = 0.3;

    /** Of the mean of that share. */
    private static final long MEAN_NANOS = 2_000_000_000L;

    /** A job may wait for its input for so long before it computes like the one before it. */
    private static final long PREPARING_NANOS = 5_000_000_000L;

    /** A job that allocates this share of the heap within that time may be loading a model. */
    private static final double LOADING_SHARE = 0.002;

    private static final long LOADING_NANOS = 50_000_000;

    private final JobGate gate;
    final JobKind kind;
    final long begunNanos;

    /** The threads that it has been handed to, and that have not left it. */
    int threads = 1;

    boolean isHandedOn;
    boolean isCounted;
    volatile boolean hasEnded;
    boolean isLong;

    /** Whether its request was given up while its thread goes on. It then holds its heap, but keeps no other job from a core. */
    boolean hangs;

    /** The actor whose first job of this kind it is; null for other jobs. */
    @Nullable
    GatedActor firstOf;

    /** Whether a collection has shown what it has kept. */
    boolean isMeasured;

    long endedNanos;

    /** Whether it was seen to wait for something other than a processor. */
    boolean waits;

    long allocatedBytes;

    /** What its gate counts for it. */
    long heldBytes;

    private @Nullable Thread thread;
    private long bytesAtEntry;

    /** For how long it has waited or computed since it last allocated a notable amount, and what it had by then. */
    private long steadyNanos;

    private long grownBytes;
    private long lookedNanos;
    private boolean wasWaiting;
    private long computedNanos;
    private double share;

    /** Of its thread at the latest look, and what it has used since the first; negative if that is not known. */
    private long threadCpuNanos = -1;

    private long cpuNanos = -1;

    GatedJob(JobGate gate, JobKind kind, long nowNanos) {
        this.gate = gate;
        this.kind = kind;
        this.begunNanos = nowNanos;
    }

    @Override
    public void handedOn() {
        gate.handedOn(this);
    }

    @Override
    public void entered(long nowNanos) {
        gate.entered(this, Thread.currentThread(), nowNanos);
    }

    @Override
    public void left(long nowNanos) {
        gate.left(this, nowNanos);
    }

    /** Its request has ended. A thread that works on after the answer still counts. */
    public void answered() {
        if (!hasEnded) {
            gate.answered(this);
        }
    }

    /** Its request was given back, or hangs. */
    public void drop() {
        if (!hasEnded) {
            gate.drop(this);
        }
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    /** Whether its thread mostly computes, and has not done so for as long as an endless loop would. */
    public boolean computes() {
        return gate.computes(this);
    }

    /** For a job that the thread has begun before the gate knew of it. */
    public void isOn(Thread its, long nowNanos) {
        gate.entered(this, its, nowNanos);
    }

    void enter(Thread its, long threadBytes, long nowNanos) {
        thread = its;
        bytesAtEntry = threadBytes - allocatedBytes;
        lookedNanos = nowNanos;
        threadCpuNanos = -1;
    }

    /** The thread that has handed it on may leave after the next one has entered. */
    void leave(long threadBytes) {
        if (thread == Thread.currentThread()) {
            thread = null;
            allocatedBytes = Math.max(0, threadBytes - bytesAtEntry);
        }
    }

    @SuppressWarnings("ReferenceEquality") // identity is meant
    boolean runsOnAnotherThread() {
        return thread != null && thread != Thread.currentThread();
    }

    boolean hasThread() {
        return thread != null;
    }

    /** Takes a sample of its thread, which stands for the time since the last one. */
    void look(NodeProbe probe, long nowNanos) {
        Thread its = thread;
        long nanos = nowNanos - lookedNanos;
        if (its == null || nanos <= 0) {
            return;
        }
        lookedNanos = nowNanos;
        allocatedBytes = Math.max(0, probe.allocatedBytes(its) - bytesAtEntry);

        Activity activity = probe.activity(its);
        long cpuBefore = Math.max(0, cpuNanos);
        boolean computes = sample(probe, its, activity, nanos);
        // Time in which its thread has had no processor says nothing.
        steadyNanos += activity == Activity.COMPUTES && cpuNanos >= 0
                ? cpuNanos - cpuBefore
                : Math.min(nanos, LOADING_NANOS / 4);
        if (allocatedBytes - grownBytes >= LOADING_SHARE * probe.maxHeapBytes()) {
            grownBytes = allocatedBytes;
            steadyNanos = 0;
        }

        // One sample may have met the loading of a class, or a lock of the log.
        waits = !computes && (wasWaiting || (activity == Activity.WAITS && kind.seemsShort()));
        wasWaiting = !computes;
        computedNanos += computes ? nanos : 0;
        double weight = (double) nanos / Math.clamp(nowNanos - begunNanos, 1, MEAN_NANOS);
        share += Math.min(1, weight) * ((computes ? 1 : 0) - share);
    }

    private boolean sample(NodeProbe probe, Thread its, Activity activity, long nanos) {
        if (activity == Activity.WAITS && wasWaiting) {
            return false;
        }
        long before = threadCpuNanos;
        threadCpuNanos = probe.cpuNanos(its);
        long used = before < 0 ? 0 : threadCpuNanos - before;
        cpuNanos = threadCpuNanos < 0 ? cpuNanos : Math.max(0, cpuNanos) + used;
        return activity == Activity.COMPUTES || (activity == Activity.IN_NATIVE_CODE && used >= NATIVE_SHARE * nanos);
    }

    /** Whether it has only just begun, or its heap still grows fast. */
    boolean mayBeLoading() {
        return isCounted && !hangs && steadyNanos < LOADING_NANOS;
    }

    boolean provesLong() {
        return !isLong && computedNanos >= LONG_NANOS && (cpuNanos < 0 || cpuNanos >= LONG_CPU_NANOS);
    }

    /** The cores that it fills for long; until it has shown that, those of the job before it. */
    double cores(long endlessNanos) {
        if (isLong) {
            return isEndless(endlessNanos) ? 0 : share;
        }
        return hasThread() && lookedNanos - begunNanos > PREPARING_NANOS ? 0 : kind.longShare;
    }

    boolean computes(long endlessNanos) {
        return thread != null && share >= COMPUTING_SHARE && !isEndless(endlessNanos);
    }

    private boolean isEndless(long endlessNanos) {
        return (cpuNanos < 0 ? computedNanos : cpuNanos) >= endlessNanos;
    }

    double lifelongShare(long nowNanos) {
        return (double) computedNanos / Math.max(1, Math.min(lookedNanos, nowNanos) - begunNanos);
    }
}
