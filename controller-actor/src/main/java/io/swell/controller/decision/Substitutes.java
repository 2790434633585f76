package io.swell.controller.decision;

import io.swell.controller.autoscaling.adaptive.Hold;
import io.swell.controller.autoscaling.adaptive.ThroughputLimit;
import io.swell.controller.load.slots.ActorStates;

/**
 * The replicas that a deployment gets beyond its policy's number, in place of sick ones: the most that were sick together in the last
 * minutes. So an actor that is stuck now and then keeps a spare. Times are in seconds.
 */
final class Substitutes {

    /** As long as {@code adaptive} keeps the replicas of a peak. */
    private static final double HOLD_SECONDS = 180;

    /** In a partner's outage, replicas become suspect one by one within about this time. */
    private static final double SPREAD_SECONDS = 5;

    /** Nothing else reports that the hold has ended. */
    static final long CHECK_MICROS = 2_500_000;

    private final Hold held = new Hold(HOLD_SECONDS);
    private int suspects;
    private double suspectsSince;
    private long seenAnswers;
    private double answeredAt = Double.NEGATIVE_INFINITY;

    /**
     * Several suspects get a substitute each only while other replicas succeed, since otherwise those would fail too. For the same reason,
     * stuck actors get only {@link ThroughputLimit#LEAST} while nothing is answered.
     */
    void observe(ActorStates states, int running, long answers, double now) {
        if (states.suspect() != suspects || states.serving(running) <= suspects || now > answeredAt + SPREAD_SECONDS) {
            suspects = states.suspect();
            suspectsSince = now;
        }
        answeredAt = answers > seenAnswers ? now : answeredAt;
        seenAnswers = answers;
        boolean doOthersSucceed = answeredAt > suspectsSince + SPREAD_SECONDS;
        int stuck =
                now > answeredAt + SPREAD_SECONDS ? Math.min(states.stuck(), ThroughputLimit.LEAST) : states.stuck();
        held.add(stuck + (doOthersSucceed ? suspects : Math.min(1, suspects)), now);
    }

    int count() {
        return held.highest();
    }
}
