package io.swell.controller.autoscaling.adaptive;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ActorUse.Kind;

/**
 * An actor that replies later is sized for one request at a time, until its replies overlap. This then takes back what was learned and
 * held for that guess. It does so only once, since each new host begins with the guess again. Times are in seconds.
 */
final class SerialGuess {

    /** For so long the busy replicas may be those of a step before the news. Measuring anew gets as long. */
    private static final double STALE_SECONDS = 3;

    private enum Phase {
        NOT_MADE,
        MADE,
        REFUTED,
        MEASURING_ANEW,
        OVER
    }

    private Phase phase = Phase.NOT_MADE;
    private double refutedAt;

    void check(ActorUse actor, CallCost cost, Hold held, double now) {
        if (phase == Phase.OVER) {
            return;
        }
        if (actor.kind() == Kind.ONE_SO_FAR) {
            phase = Phase.MADE;
        } else if (actor.showsItsKind() && (actor.kind() != Kind.MANY || phase == Phase.NOT_MADE)) {
            phase = Phase.OVER;
        } else if (phase == Phase.MADE && actor.kind() == Kind.MANY) {
            phase = Phase.REFUTED;
            refutedAt = now;
        } else if (phase == Phase.REFUTED && now > refutedAt + STALE_SECONDS) {
            phase = Phase.MEASURING_ANEW;
            cost.forget();
        } else if (phase == Phase.MEASURING_ANEW && now > refutedAt + 2 * STALE_SECONDS) {
            phase = Phase.OVER;
            held.clear();
        }
    }
}
