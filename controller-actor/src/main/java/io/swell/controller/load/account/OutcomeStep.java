package io.swell.controller.load.account;

/**
 * The requests that have ended or were refused within some seconds.
 *
 * @param late these count when they begin, which may be in an earlier step than their end
 * @param onPurpose errors that the application has chosen; they are not lost
 */
public record OutcomeStep(int ageSeconds, int requests, int late, Lost lost, double onPurpose) {

    public static final int SECONDS = 4;

    /** Requests whose work was not done. */
    public record Lost(double faults, double timeouts, double rejected) {

        public double all() {
            return faults + timeouts + rejected;
        }
    }
}
