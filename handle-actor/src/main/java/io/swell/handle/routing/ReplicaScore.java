package io.swell.handle.routing;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How the latest requests of this process to one replica have ended, and whether it is avoided for that. Thread-safe. */
final class ReplicaScore {

    /** How an attempt ended at its replica. */
    enum Result {
        ANSWERED,
        FAILED,
        /** It timed out, or a later attempt was answered first. */
        UNANSWERED
    }

    /**
     * The results of consecutive requests.
     *
     * @param typicalNanos geometric mean, which a single long request hardly changes
     */
    record Sample(int requests, int failed, int unanswered, double typicalNanos) {

        double failedShare() {
            return (double) failed / requests;
        }

        double unansweredShare() {
            return (double) unanswered / requests;
        }
    }

    private static final int SMALLEST_SAMPLE = 10;
    private static final long FIRST_PENALTY_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long LONGEST_PENALTY_NANOS = Duration.ofMinutes(1).toNanos();

    private int requests;
    private int failed;
    private int unanswered;
    private double logNanos;
    private @Nullable Sample latest;
    private long penaltyNanos;
    private volatile long penaltyEndNanos;
    private volatile @Nullable CallEvent verdict;

    synchronized void add(Result result, long tookNanos) {
        requests++;
        failed += result == Result.FAILED ? 1 : 0;
        unanswered += result == Result.UNANSWERED ? 1 : 0;
        logNanos += Math.log((double) Math.max(1, tookNanos));
    }

    /** Ends the present sample and returns it; null if it is too small yet. */
    synchronized @Nullable Sample takeSample() {
        if (requests < SMALLEST_SAMPLE) {
            return null;
        }
        latest = new Sample(requests, failed, unanswered, Math.exp(logNanos / requests));
        requests = 0;
        failed = 0;
        unanswered = 0;
        logNanos = 0;
        return latest;
    }

    synchronized Optional<Sample> latest() {
        return Optional.ofNullable(latest);
    }

    /** Avoids the replica, twice as long as the last time unless it has done well since. */
    synchronized void avoid(CallEvent why, long nowNanos) {
        penaltyNanos = verdict == null ? FIRST_PENALTY_NANOS : Math.min(LONGEST_PENALTY_NANOS, 2 * penaltyNanos);
        penaltyEndNanos = nowNanos + penaltyNanos;
        verdict = why;
    }

    void didWell() {
        verdict = null;
    }

    boolean isAvoided(long nowNanos) {
        return verdict != null && nowNanos - penaltyEndNanos < 0;
    }

    boolean isFailing(long nowNanos) {
        return verdict == CallEvent.OUTLIER_FAILING && isAvoided(nowNanos);
    }
}
