package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Trial;

/**
 * Stops the growth of actors when their throughput does not rise, as behind a full or stalled database. The limit is three times the
 * actors that would give the present throughput if messages took their usual time. So it triples with each turn while more actors help, and
 * stands still otherwise. TCP's BBR limits the data in flight in the same way. Times are in seconds.
 */
public final class ThroughputLimit {

    /** So many actors are always allowed, since long jobs look like a stall. */
    public static final int LEAST = 16;

    private static final double GAIN = 3;

    /** The gain of a {@link Trial}, in case messages have only become longer. If so, the throughput follows, and the limit with it. */
    private static final double TRIAL_GAIN = 1.6;

    /** Messages that have not ended after so long are long jobs. They cannot wait for a measurement, so they get their actors on trust. */
    private static final double LONG_SECONDS = 0.25;

    private static final double SHORTEST_SAMPLE_SECONDS = 0.05;
    private static final int FEWEST_ENDS = 8;

    /** It is forgotten once the limit has not been reached for a pause. */
    private final Trial trial = new Trial(30, 30);

    private ThroughputWindow ofTime = ThroughputWindow.EMPTY;
    private ThroughputWindow ofRate = ThroughputWindow.EMPTY;

    private ThroughputWindow sinceReached = ThroughputWindow.EMPTY;

    /** Actors at the latest report, and the most during {@link #ofTime}. */
    private int busy;

    private int mostBusy;

    /** The share of the messages that fail with any number of actors. */
    private double usualFailures;

    /** Of a message while further actors did not slow it; 0 until enough have ended. */
    private double usualSeconds;

    /** Messages per second in the latest whole sample. */
    private double rate;

    /**
     * @param wanted actors that the open messages have needed in this step
     * @param failingShare of the messages that fail with any number of actors
     */
    void observe(ThroughputWindow step, int busyNow, int wanted, double failingShare) {
        busy = busyNow;
        usualFailures = failingShare;
        boolean wasReached = wanted > Math.max(LEAST, provenActors());
        ofRate = ofRate.plus(step);
        if (ofRate.seconds() >= Math.max(SHORTEST_SAMPLE_SECONDS, messageSeconds())) {
            rate = done(ofRate) / ofRate.seconds();
            ofRate = ThroughputWindow.EMPTY;
        }
        followTime(step);
        sinceReached = wasReached ? sinceReached.plus(step) : ThroughputWindow.EMPTY;
        if (trial.add(step, wasReached)) {
            considerTry(trial.measured());
        } else if (trial.isDue()) {
            trial.lift();
        } else {
            trial.measureAfter(0);
        }
    }

    /** The messages that count as throughput: the successes, and those that would fail anyway, such as invalid ones. */
    private double done(ThroughputWindow sample) {
        return (double) sample.answers()
                + Math.min((double) sample.failures(), usualFailures * (double) sample.ended());
    }

    /** A longer time counts only with few busy actors, or it would follow the queue at a full database. */
    private void followTime(ThroughputWindow step) {
        mostBusy = ofTime.seconds() == 0 ? busy : Math.max(mostBusy, busy);
        ofTime = ofTime.plus(step);
        if (ofTime.ended() >= (isMeasured() ? 4L * Math.max(FEWEST_ENDS, mostBusy) : FEWEST_ENDS)) {
            boolean areFew = GAIN * mostBusy <= LEAST;
            if (!areFew && !isMeasured()) {
                trial.tryMore(mostBusy, ofTime, 0); // their time may include a queue already
                trial.hold(mostBusy);
            }
            usualSeconds = areFew || !isMeasured() ? ofTime.turn() : Math.min(usualSeconds, ofTime.turn());
            ofTime = ThroughputWindow.EMPTY;
        }
    }

    /** Longer messages look like a bottleneck too. The actors of a try stay, so it is repeated only once the throughput has halved. */
    private void considerTry(ThroughputWindow reached) {
        if (reached.seconds() >= 1 && reached.ended() >= Math.max(FEWEST_ENDS, busy)) {
            if (trial.phase() == Trial.Phase.OPEN || reached.fellBelow(0.5, trial.before())) {
                usualSeconds = Math.max(usualSeconds, TRIAL_GAIN / GAIN * reached.turn());
                trial.tryMore(provenActors(), reached, 0);
            }
            trial.hold(trial.limit());
        }
    }

    /** For which a message usually keeps an actor busy, by the callers' clock; a guess until some have ended. */
    double messageSeconds() {
        return usualSeconds > 0 ? usualSeconds : ofTime.turn();
    }

    boolean isMeasured() {
        return usualSeconds > 0;
    }

    /** @param slots the messages that each actor takes, which all count towards {@link #LEAST} */
    int actors(int slots) {
        boolean areJobsLong = sinceReached.seconds() >= LONG_SECONDS
                && sinceReached.seconds() < messageSeconds()
                && 4 * sinceReached.ended() < busy;
        return areJobsLong ? Integer.MAX_VALUE : Math.max((LEAST + slots - 1) / slots, provenActors());
    }

    /** The limit without any actors on trust. */
    int provenActors() {
        double seconds = messageSeconds();
        double rising = done(ofRate) / Math.max(SHORTEST_SAMPLE_SECONDS, Math.max(seconds, ofRate.seconds()));
        return (int) (GAIN * Math.max(rate, rising) * seconds);
    }
}
