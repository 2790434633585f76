package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;

/** How long a deployment's calls usually take at its replicas. Everything that asks whether calls are slow compares with this. */
public final class UsualTime {

    /** The mean time of fewer calls says little, and their absence may be chance. */
    public static final int ENOUGH_ANSWERS = 25;

    /** A call is overdue after so many times the usual time. */
    public static final double OVERDUE = 3;

    /** What counts as recent, for all means of calls. */
    public static final double RECENT_SECONDS = 20;

    /** The recent mean also covers at least so many answers. */
    private static final double RECENT_ANSWERS = 200;

    private static final double DOUBLING_SECONDS = 4 * 3_600;

    private double ownShare = 1;
    private double worked;
    private double answers;
    private double lowest = Double.POSITIVE_INFINITY;

    /** Sets the share of the calls' time in which they wait for no other deployment. With 0, nothing is learned. */
    public void setOwnShare(double share) {
        ownShare = share;
    }

    /** Takes in a time without a stall. */
    public void add(ThroughputWindow window) {
        if (ownShare == 0) {
            return;
        }
        double kept = Math.exp(-Math.min(window.seconds() / RECENT_SECONDS, window.answers() / RECENT_ANSWERS));
        worked = kept * worked + ownShare * window.workedSeconds();
        answers = kept * answers + (double) window.answers();
        lowest *= Math.pow(2, window.isSaturated() ? 0 : window.seconds() / DOUBLING_SECONDS);
        if (answers >= ENOUGH_ANSWERS) {
            lowerToRecent();
        }
    }

    private void lowerToRecent() {
        if (answers > 0 && worked > 0) {
            lowest = Math.min(lowest, worked / answers * (1 + 1 / Math.sqrt(answers))); // few may be fast by chance
        }
    }

    /** How many times as long as unhindered calls those of the window took. Full slots cannot wait for enough answers, so fewer count too. */
    double slowdownOf(ThroughputWindow window) {
        lowerToRecent();
        return window.work() / lowest;
    }

    /**
     * The time of a call that waits for no other: the lowest recent mean; infinite until it is known. It rises only slowly and beside free
     * slots, so that contention that grows with the day's load does not become usual.
     */
    public double unhinderedSeconds() {
        return lowest;
    }

    /** The mean of recent calls; infinite before the first answer. */
    public double recentSeconds() {
        return answers > 0 ? worked / answers : lowest;
    }

    /** The same, but infinite until enough calls have ended. */
    public double expectedSeconds() {
        return Math.max(lowest, recentSeconds());
    }

    void restartAt(double callSeconds) {
        lowest = callSeconds;
        forgetRecent();
    }

    /** The calls have changed, and too few of them end to outweigh the earlier ones. */
    public void forgetRecent() {
        worked = 0;
        answers = 0;
    }
}
