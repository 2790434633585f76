package io.swell.controller.autoscaling.adaptive;

/**
 * Stops the growth of actors when their throughput does not rise, as behind a full or stalled database. The limit is three times the
 * actors that would give the present throughput if messages took their usual time. So it triples with each turn while more actors help, and
 * stands still otherwise. TCP's BBR limits the data in flight in the same way. Times are in seconds.
 */
public final class ThroughputLimit {

    /** So many actors are always allowed, since long jobs look like a stall. */
    public static final int LEAST = 16;

    private static final double GAIN = 3;

    /** The gain of a trial, which shows whether messages have only become longer. */
    private static final double TRIAL_GAIN = 1.6;

    /** Messages that have not ended after so long are long jobs. They cannot wait for a measurement, so they get their actors on trust. */
    private static final double LONG_SECONDS = 0.25;

    /** Without reaching the limit for so long, a deployment gets a new trial. */
    private static final double FORGETTING_SECONDS = 30;

    private static final double SHORTEST_SAMPLE_SECONDS = 0.05;
    private static final int FEWEST_ENDS = 8;

    private Progress ofTime = Progress.NONE;
    private Progress ofRate = Progress.NONE;
    private Progress ofTrial = Progress.NONE;
    private Progress sinceReached = Progress.NONE;

    /** The share of the messages that fail with any number of actors. */
    private double usualFailures;

    /** Of a message while further actors did not slow it; 0 until enough have ended. */
    private double usualSeconds;

    /** Messages per second in the latest whole sample, and at the latest trial. */
    private double rate;

    private double triedAtRate = Double.POSITIVE_INFINITY;
    private double secondsBelowLimit;

    /**
     * @param wanted actors that the open messages have needed in this step
     * @param failingShare of the messages that fail with any number of actors
     */
    void observe(Progress step, int wanted, double failingShare) {
        usualFailures = failingShare;
        boolean wasReached = wanted > Math.max(LEAST, provenActors());
        ofRate = ofRate.plus(step);
        if (ofRate.seconds() >= Math.max(SHORTEST_SAMPLE_SECONDS, messageSeconds())) {
            rate = done(ofRate) / ofRate.seconds();
            ofRate = Progress.NONE;
        }
        followTime(step);
        if (wasReached) {
            secondsBelowLimit = 0;
            sinceReached = sinceReached.plus(step);
            considerTrial(step);
        } else {
            secondsBelowLimit += step.seconds();
            triedAtRate = secondsBelowLimit > FORGETTING_SECONDS ? Double.POSITIVE_INFINITY : triedAtRate;
            sinceReached = Progress.NONE;
            ofTrial = Progress.NONE;
        }
    }

    /** The messages that count as throughput: the successes, and those that would fail anyway, such as invalid ones. */
    private double done(Progress sample) {
        return sample.succeeded() + Math.min(sample.failed(), usualFailures * sample.ended());
    }

    /** A longer time counts only with few busy actors, or it would follow the queue at a full database. */
    private void followTime(Progress step) {
        ofTime = ofTime.plus(step);
        if (usualSeconds == 0 && ofTime.ended() >= FEWEST_ENDS) {
            usualSeconds = ofTime.messageSeconds();
            triedAtRate = areFew(ofTime.busy()) ? triedAtRate : ofTime.busy() / usualSeconds;
            ofTime = Progress.NONE;
        } else if (ofTime.ended() >= 4 * Math.max(FEWEST_ENDS, ofTime.busy())) {
            usualSeconds = Math.min(ofTime.messageSeconds(), areFew(ofTime.busy()) ? Double.MAX_VALUE : usualSeconds);
            ofTime = Progress.NONE;
        }
    }

    private static boolean areFew(int actors) {
        return GAIN * actors <= LEAST;
    }

    /** Longer messages look like a bottleneck too. A trial is repeated only once the throughput has halved. */
    private void considerTrial(Progress step) {
        ofTrial = ofTrial.plus(step);
        if (ofTrial.seconds() >= 1 && ofTrial.ended() >= Math.max(FEWEST_ENDS, ofTrial.busy())) {
            double present = done(ofTrial) / ofTrial.seconds();
            if (present < triedAtRate / 2) {
                triedAtRate = present;
                usualSeconds = Math.max(usualSeconds, TRIAL_GAIN / GAIN * ofTrial.messageSeconds());
            }
            ofTrial = Progress.NONE;
        }
    }

    /** For which a message usually keeps an actor busy, by the callers' clock; a guess until some have ended. */
    double messageSeconds() {
        return usualSeconds > 0 ? usualSeconds : ofTime.messageSeconds();
    }

    boolean isMeasured() {
        return usualSeconds > 0;
    }

    /** @param slots the messages that each actor takes, which all count towards {@link #LEAST} */
    int actors(int slots) {
        boolean areJobsLong = sinceReached.seconds() >= LONG_SECONDS
                && sinceReached.seconds() < messageSeconds()
                && sinceReached.ended() < sinceReached.busy() / 4.0;
        return areJobsLong ? Integer.MAX_VALUE : Math.max((LEAST + slots - 1) / slots, provenActors());
    }

    /** The limit without any actors on trust. */
    int provenActors() {
        double seconds = messageSeconds();
        double rising = done(ofRate) / Math.max(SHORTEST_SAMPLE_SECONDS, Math.max(seconds, ofRate.seconds()));
        return (int) (GAIN * Math.max(rate, rising) * seconds);
    }
}
