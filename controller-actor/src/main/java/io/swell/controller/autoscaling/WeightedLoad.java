package io.swell.controller.autoscaling;

import io.swell.controller.autoscaling.adaptive.Interval;
import io.swell.controller.slots.DeploymentSlots;
import io.swell.controller.slots.ServerNodes;
import java.util.Optional;

/**
 * Converts a deployment's load for the adaptive policy, which counts in slots of a constant size. So measured slots can change while the
 * policy keeps what it has learned, and CPU use counts like busy slots.
 */
final class WeightedLoad {

    private WeightedLoad() {}

    static Interval of(Interval real, DeploymentSlots slots) {
        int unit = slots.config().first();
        Optional<ServerNodes.Summary> server = slots.server().summary();
        if (server.isPresent()) {
            return ofServer(real, server.get(), unit * slots.busyNodes(server.get()), unit);
        }
        double weight = (double) unit / slots.reach();
        Interval load = slots.config().isMeasured() ? real.withAtMost(slots.present()) : real;
        double byCpu = unit * slots.headroom().factor() * slots.busyByCpu(real.running());
        return with(
                real,
                weight * load.waiting(),
                Math.max(weight * load.running(), byCpu),
                weight * load.waitingNow(),
                weight);
    }

    /** A server's nodes say how full they are, so requests that only wait for something else fill nothing. */
    private static Interval ofServer(Interval real, ServerNodes.Summary nodes, double running, int unit) {
        // When a burst begins, the capacity may still be that of a few cold requests.
        double capacity = Math.max(nodes.capacity(), real.running() / Math.max(1, real.replicas()));
        double weight = capacity > 0 ? unit / capacity : 1;
        double ofQueue = weight * nodes.curable();
        return with(real, ofQueue * real.waiting(), running, ofQueue * real.waitingNow(), weight);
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
