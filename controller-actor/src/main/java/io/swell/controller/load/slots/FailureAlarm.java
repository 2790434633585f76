package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.Window;

/**
 * Notices when more calls fail than usual. It adds up the failures beyond a tolerated share (Page's CUSUM test), so a flood shows within a
 * second, and a trickle after some more.
 */
final class FailureAlarm {

    private static final double MEAN_CALLS = 1_000;

    /** The share of the calls that fail whatever the slots are, as with invalid input. */
    private double usual;

    /** The share among the latest calls, and how many those are. */
    private double recent;

    private double recentCalls;
    private double callsWithoutFailure;
    private double excess;

    /** Since the excess began. */
    private Window run = Window.EMPTY;

    boolean rings(Window window) {
        double ended = (double) (window.answers() + window.failures());
        if (ended == 0) {
            return false;
        }
        recentCalls = Math.min(MEAN_CALLS, recentCalls) + ended;
        recent += ((double) window.failures() - recent * ended) / recentCalls;
        callsWithoutFailure = window.failures() == 0 ? callsWithoutFailure + ended : 0;
        // It falls only beyond chance: the lowest of all means would be too low.
        usual = Math.min(recent < 0.85 * usual ? recent : usual, 8 / callsWithoutFailure);
        // Both margins grow with the standard deviation of the usual failures.
        double tolerated = usual + 0.005 + 0.05 * Math.sqrt(usual);
        run = excess == 0 ? window : run.plus(window);
        excess = Math.max(0, excess + (double) window.failures() - tolerated * ended);
        boolean rings = excess > 3 + 40 * Math.sqrt(usual);
        excess = rings ? 0 : excess;
        return rings;
    }

    /** The failures of the last alarm are usual from now on, until fewer are seen. */
    void accept() {
        recentCalls = (double) (run.answers() + run.failures());
        usual = (double) run.failures() / recentCalls;
        recent = usual;
    }
}
