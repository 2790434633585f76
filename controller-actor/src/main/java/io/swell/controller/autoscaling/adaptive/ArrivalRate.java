package io.swell.controller.autoscaling.adaptive;

/** Measures requests per second: the mean of a minute, which jumps when the last seconds differ from it by more than chance. */
final class ArrivalRate {

    static final double MEAN_SECONDS = 60;
    private static final double TREND_SECONDS = 30;

    /** So many standard deviations may be chance. */
    private static final double CHANCE = 2;

    /** A jump by chance is held for minutes, and so is a reserve of its own. So many times the deviations make such jumps rare. */
    private static final double CALM_DOUBT = 2;

    private double age;
    private double present;
    private double mean;
    private double earlier;
    private double rise;
    private double missing;
    private double missingSeconds;
    private double beforePause;

    /**
     * @param ofBatch of the interval's arrivals, those that are no rate; negative for earlier ones that count now
     * @param window seconds over which the present rate is taken
     * @param isCalm whether a jump by chance is unwanted: the load needs no reserve, or the jump would start a node
     */
    void observe(Interval interval, double ofBatch, double window, double startSeconds, boolean isCalm) {
        double seconds = interval.seconds();
        age += seconds;
        double rate = (interval.arrivals() - Math.min(0, ofBatch) - Math.max(ofBatch, delayed(interval))) / seconds;
        present += (rate - present) * weight(seconds, window);
        mean += (rate - mean) * weight(seconds, Math.max(window, MEAN_SECONDS));
        double doubt = isCalm ? CALM_DOUBT : 1;
        double chance = doubt * chance(Math.max(mean, present), window);
        mean = Math.max(present - chance, Math.min(present + chance, mean));
        double past = Math.max(TREND_SECONDS, startSeconds); // a trend is continued for no longer than it was seen
        earlier += (mean - earlier) * weight(seconds, past);

        rise = Math.max(0, mean - earlier - doubt * chance(mean, past)) * (startSeconds / past + 0.5);
    }

    /** The arrivals that only make up for those that were just missing. A paused JVM or a late report is no burst. */
    private double delayed(Interval interval) {
        missingSeconds = interval.isStalled() ? 0 : missingSeconds + interval.seconds();
        if (missing == 0 || missingSeconds > AdaptiveSizing.MOMENT_SECONDS) {
            beforePause = mean;
            missing = 0;
            missingSeconds = 0;
        }
        double expected = beforePause * interval.seconds();
        double before = missing;
        boolean isPause = interval.seconds() < AdaptiveSizing.MOMENT_SECONDS
                && interval.arrivals() < expected - CHANCE * Math.sqrt(expected);
        if (missing > 0 || isPause) {
            missing = Math.max(0, missing + expected - interval.arrivals());
        }
        return Math.max(0, before - missing);
    }

    private static double chance(double rate, double window) {
        return CHANCE * Math.sqrt(rate / (2 * window));
    }

    private double weight(double seconds, double memory) {
        return Math.min(1, seconds / Math.min(Math.max(1, age), memory));
    }

    /** What the mean would jump to, if so many more came each second. */
    double meanWith(double more, double window) {
        return more == 0 ? mean : Math.max(mean, present + more - chance(present + more, window));
    }

    double present() {
        return present;
    }

    double mean() {
        return mean;
    }

    /** By how much the rate will have risen after a start, if its trend goes on. It includes what the mean lags behind. */
    double rise() {
        return rise;
    }
}
