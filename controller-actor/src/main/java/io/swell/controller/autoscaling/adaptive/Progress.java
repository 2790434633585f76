package io.swell.controller.autoscaling.adaptive;

/**
 * What a deployment's actors have done in some time, as their callers have seen it.
 *
 * @param actorSeconds for which actors had a message
 * @param begun messages that went to an actor
 * @param failed messages, without those that timed out
 * @param busy the most actors that had a message at a report
 */
record Progress(double seconds, double actorSeconds, double begun, double succeeded, double failed, int busy) {

    static final Progress NONE = new Progress(0, 0, 0, 0, 0, 0);

    Progress plus(Progress later) {
        return new Progress(
                seconds + later.seconds,
                actorSeconds + later.actorSeconds,
                begun + later.begun,
                succeeded + later.succeeded,
                failed + later.failed,
                Math.max(busy, later.busy));
    }

    double ended() {
        return succeeded + failed;
    }

    /** The messages that failures are compared with. Failures often end far sooner than successes, so the open messages count too. */
    double tried() {
        return Math.max(begun, failed);
    }

    double failedShare() {
        return failed / Math.max(1, tried());
    }

    /** Whether its share of failures is above the other's by more than three standard errors. */
    boolean failsMoreThan(Progress other) {
        double common = plus(other).failedShare();
        double variance = common * (1 - common) * (1 / Math.max(1, tried()) + 1 / Math.max(1, other.tried()));
        return failedShare() - other.failedShare() > ActorSizing.DEVIATIONS * Math.sqrt(variance);
    }

    Progress times(double factor) {
        return new Progress(
                factor * seconds, factor * actorSeconds, factor * begun, factor * succeeded, factor * failed, busy);
    }

    /** Successes per second. */
    double rate() {
        return seconds == 0 ? 0 : succeeded / seconds;
    }

    double meanBusy() {
        return seconds == 0 ? 0 : actorSeconds / seconds;
    }

    /** For which a message has kept an actor busy. Those that have only begun are taken to be half done. */
    double messageSeconds() {
        return actorSeconds / (ended() + 0.5);
    }
}
