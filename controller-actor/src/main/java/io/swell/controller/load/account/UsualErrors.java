package io.swell.controller.load.account;

/** Learns which share of a deployment's requests usually ends with an error on purpose, such as "no such order". */
public final class UsualErrors {

    private static final int ENOUGH_REQUESTS = 30;
    /** The first steps may lack their errors, which are reported a little later. */
    private static final int ENOUGH_STEPS = 3;

    /** A rise that stays becomes usual within about an hour of steps. */
    private static final double LEAST_WEIGHT = OutcomeStep.SECONDS / 3_600.0;

    private static final double LEAST_RISE = 0.2;

    private double requests;
    private double errors;
    private long steps;

    /** Takes in a step. */
    void learn(double ended, double onPurpose) {
        if (ended + onPurpose == 0) {
            return;
        }
        // Two errors in a step may be chance at any share. A rise must not outweigh a short past.
        boolean isRise = onPurpose > 2 + alarmingShare() * ended;
        double weight = isRise ? Math.min(1, LEAST_WEIGHT * requests / Math.max(1, ended)) : 1;
        requests += weight * ended - LEAST_WEIGHT * requests;
        errors += weight * onPurpose - LEAST_WEIGHT * errors;
        steps++;
    }

    public double share() {
        return requests == 0 ? 0 : Math.min(1, errors / requests);
    }

    /** 20 points above twice the usual share; for a high share, halfway to all. Above 1 until the usual share is known. */
    public double alarmingShare() {
        return requests < ENOUGH_REQUESTS || steps < ENOUGH_STEPS
                ? Double.MAX_VALUE
                : share() + Math.max(LEAST_RISE, Math.min(share() + LEAST_RISE, (1 - share()) / 2));
    }
}
