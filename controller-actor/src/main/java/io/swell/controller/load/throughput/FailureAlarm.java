package io.swell.controller.load.throughput;

/**
 * Notices when more calls fail than usual. It adds up the failures beyond a tolerated share (Page's CUSUM test), so a flood shows within a
 * second, and a trickle after some more.
 */
public final class FailureAlarm {

    private static final double MEAN_CALLS = 1_000;

    private final double toleratedShare;

    /** The share of the calls that fail with any concurrency, as with invalid input. */
    private double usual;

    /** The share among the latest calls, and how many those are. */
    private double recent;

    private double recentCalls;
    private double callsWithoutFailure;
    private double excess;

    private ThroughputWindow run = ThroughputWindow.EMPTY;

    /** Tolerates this share of failures beyond the usual one. */
    public FailureAlarm(double toleratedShare) {
        this.toleratedShare = toleratedShare;
    }

    /**
     * Takes in a window, and returns whether too many calls have failed up to its end.
     *
     * @param calls that the window's failures are a share of
     * @param toleratedFailures beyond the tolerated share, before it rings
     */
    public boolean rings(ThroughputWindow window, double calls, int toleratedFailures) {
        if (calls == 0) {
            return false;
        }
        recentCalls = Math.min(MEAN_CALLS, recentCalls) + calls;
        recent += ((double) window.failures() - recent * calls) / recentCalls;
        callsWithoutFailure = window.failures() == 0 ? callsWithoutFailure + calls : 0;
        // It falls only beyond chance: the lowest of all means would be too low.
        usual = Math.min(recent < 0.85 * usual ? recent : usual, 8 / callsWithoutFailure);
        // Both margins grow with the standard deviation of the usual failures.
        double tolerated = usual + toleratedShare + 0.05 * Math.sqrt(usual);
        run = excess == 0 ? window : run.plus(window);
        excess = Math.max(0, excess + (double) window.failures() - tolerated * calls);
        boolean rings = excess > toleratedFailures + 40 * Math.sqrt(usual);
        excess = rings ? 0 : excess;
        return rings;
    }

    /** The time in which the failures of the last alarm added up. */
    public ThroughputWindow run() {
        return run;
    }

    public double usualShare() {
        return usual;
    }

    /** So many failures among so many calls are usual from now on, until fewer are seen. */
    public void accept(double failures, double calls) {
        recentCalls = calls;
        usual = failures / calls;
        recent = usual;
    }
}
