package io.swell.controller.autoscaling;

import io.swell.controller.account.LoadAccount;
import io.swell.controller.autoscaling.adaptive.Interval;
import io.swell.controller.slots.Fullness;

/**
 * Converts a deployment's load for the adaptive policy, which counts in slots of a constant size. So measured slots can change while the
 * policy keeps what it has learned, and CPU use counts like busy slots.
 */
final class WeightedLoad {

    private WeightedLoad() {}

    static Interval of(Interval real, LoadAccount account) {
        int unit = account.config().first();
        Fullness fullness = account.fullness(real.running());
        Interval load = account.config().isMeasured()
                ? real.withAtMost(account.capacity().present())
                : real;
        double weight = unit / fullness.callsPerReplica();
        double ofQueue = weight * fullness.curableShare();
        return with(
                real, ofQueue * load.waiting(), unit * fullness.busyReplicas(), ofQueue * load.waitingNow(), weight);
    }

    private static Interval with(Interval real, double waiting, double running, double waitingNow, double weight) {
        return new Interval(
                real.seconds(),
                waiting,
                running,
                real.arrivals(),
                real.ended(),
                real.late(),
                waitingNow,
                real.replicas(),
                real.isStarting(),
                weight);
    }
}
