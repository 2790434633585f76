package io.swell.controller.slots;

import io.swell.controller.load.Window;

/**
 * Estimates how long a call takes while it waits for no other: the lowest mean of recent calls. It rises only slowly and beside free slots, so that contention
 * that grows with the day's load does not become usual.
 */
final class UsualTime {

    private static final double DOUBLING_SECONDS = 4 * 3_600;

    /** The mean covers at least so many seconds and answers. */
    private static final double MEAN_SECONDS = 20;

    private static final double MEAN_ANSWERS = 200;

    private double worked;
    private double answers;
    private double seconds = Double.POSITIVE_INFINITY;

    /** Returns how many times as long as usual the window's calls took. */
    double observe(Window window) {
        double kept = Math.exp(-Math.min(window.seconds() / MEAN_SECONDS, window.answers() / MEAN_ANSWERS));
        worked = kept * worked + window.workedSeconds();
        answers = kept * answers + (double) window.answers();
        double mean = worked / answers * (1 + 1 / Math.sqrt(answers)); // few answers may be fast by chance
        seconds = Math.min(mean, seconds * Math.pow(2, window.isSaturated() ? 0 : window.seconds() / DOUBLING_SECONDS));
        return window.work() / seconds;
    }

    double seconds() {
        return seconds;
    }

    void restartAt(double callSeconds) {
        seconds = callSeconds;
        worked = 0;
        answers = 0;
    }
}
