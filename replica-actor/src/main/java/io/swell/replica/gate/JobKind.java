package io.swell.replica.gate;

import org.jspecify.annotations.Nullable;

/** What a {@link JobGate} knows of the jobs of one method or one class of messages. Guarded by the gate's lock. */
final class JobKind {

    /** Each short job in a row vouches for the next ones for this time, up to {@link #LONGEST_TRUST_NANOS}. */
    private static final long TRUST_NANOS = 20_000_000;

    private static final long LONGEST_TRUST_NANOS = 2_000_000_000L;

    /** So many short jobs in a row vouch for the next ones until one proves long. */
    private static final int PROVEN = 1_000;

    private static final int JOBS_IN_MEAN = 8;

    /** Running jobs that have proved long. */
    int longJobs;

    /** The share of a core that its latest job used, if that was long; otherwise 0. */
    double longShare;

    final Survival survival = new Survival();
    final FirstUse firstUse = new FirstUse(survival);

    /** The earliest job that an actor has begun; null without actors, and once a job has ended. */
    private @Nullable GatedJob first;

    private long ended;
    private int shortInRow;
    private long shortEndNanos;
    private double endedBytes;
    private long runningBytes;

    /** The running jobs of the present look, and those of them that wait. */
    private int seen;

    private long seenBytes;
    private int seenWaiting;
    private long seenWaitingBytes;

    void ended(GatedJob job, long nowNanos) {
        ended++;
        first = null;
        if (job.firstOf == null) {
            firstUse.laterJobEnded(job.allocatedBytes);
        }
        // The first one has loaded classes, so the second takes its place.
        endedBytes += ((double) job.allocatedBytes - endedBytes) / (double) Math.clamp(ended - 1, 1L, JOBS_IN_MEAN);
        runningBytes = 0;
        longShare = job.isLong ? job.lifelongShare(nowNanos) : 0;
        longJobs -= job.isLong ? 1 : 0;
        shortInRow = job.isLong ? 0 : Math.min(PROVEN, shortInRow + 1);
        shortEndNanos = nowNanos;
    }

    void firstJobBegins(GatedJob job) {
        if (!isKnown() && (first == null || first.hasEnded)) {
            first = job;
        }
    }

    /** Further actors wait for that, since nothing tells yet how much each of them would load. */
    boolean firstJobMayBeLoading() {
        return first != null && !survival.makesGarbage() && first.mayBeLoading();
    }

    boolean isKnown() {
        return ended > 0;
    }

    /** Whether its jobs were short so far. */
    boolean seemsShort() {
        return shortInRow > 0 && longJobs == 0;
    }

    /** Whether the next job is short too, as far as can be known. A rare long one must not hold up a stream of short ones. */
    boolean isQuick(int cores, long nowNanos) {
        return (shortInRow == PROVEN && longJobs == 0)
                || (longJobs <= cores
                        && shortInRow > 0
                        && nowNanos - shortEndNanos < Math.min(LONGEST_TRUST_NANOS, shortInRow * TRUST_NANOS));
    }

    /** For each running job of a look; {@link #looked} must follow. */
    void see(GatedJob job) {
        seen++;
        seenBytes += job.allocatedBytes;
        seenWaiting += job.waits ? 1 : 0;
        seenWaitingBytes += job.waits ? job.allocatedBytes : 0;
    }

    /** Those that wait have allocated what they need, while others may have only begun. */
    void looked() {
        if (seen > 0) {
            int firsts = ended == 1 ? 1 : 0;
            long ofFirst = firsts * (long) endedBytes;
            runningBytes = Math.max(
                    1,
                    Math.max(
                            (seenBytes + ofFirst) / (seen + firsts),
                            (seenWaitingBytes + ofFirst) / Math.max(1, seenWaiting + firsts)));
            seen = 0;
            seenBytes = 0;
            seenWaiting = 0;
            seenWaitingBytes = 0;
        }
    }

    /** What a job is expected to hold. */
    long heldBytes() {
        return survival.held(bytes());
    }

    /** What a job is expected to allocate. */
    long bytes() {
        return ended == 1 && runningBytes > 0 ? runningBytes : Math.max(runningBytes, (long) endedBytes);
    }
}
