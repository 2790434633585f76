package io.swell.handle.statistics;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tracks the recent failures and slow responses of one replica, and whether this process avoids it for them. Thread-safe. */
public final class ReplicaScore {

    /** Attempts in the present period of {@link Outliers}, and how many of them failed or were slow. */
    record Sample(int attempts, int failed, int slow, boolean isWarming) {}

    private static final long FIRST_PENALTY_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long LONGEST_PENALTY_NANOS = Duration.ofMinutes(1).toNanos();

    /** A failing outlier that has failed this often since its last answer gets one call in each probe interval. */
    private static final int FAILURES_IN_A_ROW = 5;

    private static final long PROBE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private int attempts;
    private int failed;
    private int slow;
    private long answers;
    private long answersElsewhere;
    private int failuresInARow;
    private long probedNanos;
    private long penaltyNanos;
    private volatile long penaltyEndNanos;
    private volatile @Nullable CallEvent verdict;
    private volatile @Nullable SlowStart slowStart;

    /** Null unless the replica warms up. */
    public @Nullable SlowStart slowStart() {
        return slowStart;
    }

    /** The slow calls of a warm-up are forgotten at its end. */
    public synchronized void setWarming(boolean isWarming) {
        if (isWarming != (slowStart != null)) {
            slowStart = isWarming ? new SlowStart() : null;
            beginSample();
        }
    }

    /** One answer for so many messages. */
    public synchronized void answered(boolean wasSlow, int messages) {
        attempts += messages;
        slow += wasSlow ? messages : 0;
        answers++;
        failuresInARow = 0;
    }

    /** The attempt timed out, or a later one was answered first. */
    public synchronized void unanswered() {
        attempts++;
        slow++;
    }

    /**
     * A failure only counts if another replica has answered since the last one. Invalid requests fail at once, so a series of
     * them goes to the one replica that is least loaded, and says nothing about it.
     *
     * @param allAnswers of all replicas of the deployment so far
     */
    public void failed(long allAnswers) {
        failed(allAnswers, 1);
    }

    public synchronized void failed(long allAnswers, int messages) {
        if (allAnswers - answers > answersElsewhere) {
            answersElsewhere = allAnswers - answers;
            attempts += messages;
            failed += messages;
            failuresInARow++;
        }
    }

    synchronized Sample sample() {
        return new Sample(attempts, failed, slow, slowStart != null);
    }

    public synchronized void beginSample() {
        attempts = 0;
        failed = 0;
        slow = 0;
    }

    /** Avoids the replica, twice as long as the last time unless it has done well since. */
    synchronized void avoid(CallEvent why, long nowNanos) {
        penaltyNanos = verdict == null ? FIRST_PENALTY_NANOS : Math.min(LONGEST_PENALTY_NANOS, 2 * penaltyNanos);
        penaltyEndNanos = nowNanos + penaltyNanos;
        probedNanos = nowNanos;
        verdict = why;
    }

    void didWell() {
        verdict = null;
    }

    public boolean isAvoided(long nowNanos) {
        return verdict != null && nowNanos - penaltyEndNanos < 0;
    }

    /** Whether it is avoided and answers nothing at present. */
    public synchronized boolean isBroken(long nowNanos) {
        return verdict == CallEvent.OUTLIER_FAILING && failuresInARow >= FAILURES_IN_A_ROW && isAvoided(nowNanos);
    }

    /** Whether a broken replica should get a call, to see whether it works again. */
    public synchronized boolean isProbeDue(long nowNanos) {
        return nowNanos - probedNanos >= PROBE_INTERVAL_NANOS;
    }

    public synchronized void probed(long nowNanos) {
        probedNanos = nowNanos;
    }
}
