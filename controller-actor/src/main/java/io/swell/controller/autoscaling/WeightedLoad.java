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

    private double ongoing;

    /** The part of the queue that the policy has been told of. */
    private double shown;

    /** Of the ongoing requests per second, since the present queue began. */
    private double fastestGrowth;

    Interval of(Interval real, DeploymentSlots slots) {
        int unit = slots.config().first();
        Optional<ServerNodes.Summary> server = slots.server().summary();
        if (server.isPresent()) {
            return ofServer(real, server.get(), unit * slots.busyNodes(server.get()), unit);
        }
        double weight = (double) unit / slots.reach();
        Interval load = slots.config().isMeasured() ? leftForReplicas(real, slots) : real;
        double byCpu =
                real.running() == 0 ? 0 : unit * slots.busyByCpu(real.running()) * load.running() / real.running();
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

    /** Takes out what changes of the slots cause or cure. */
    private Interval leftForReplicas(Interval real, DeploymentSlots slots) {
        double growth = (real.waiting() + real.running() - ongoing) / real.seconds();
        ongoing = real.waiting() + real.running();
        double running =
                Math.min(real.running(), (double) slots.reach() * real.replicas()); // more have begun before a cut
        double waiting = ongoing - running;
        fastestGrowth = waiting == 0 ? 0 : Math.max(fastestGrowth, growth);
        if (slots.clearsQueue() && real.replicas() > 0) {
            shown = Math.min(shown, waiting);
            double backlog = waiting > 0 && real.ended() > real.arrivals() ? 1 - real.arrivals() / real.ended() : 0;
            return with(real, shown, running * (1 - backlog), shown, 1);
        }
        // The policy takes the growth of a queue for demand, so one that slots did not clear must not appear in an
        // instant.
        shown = Math.min(waiting, shown + fastestGrowth * real.seconds());
        return with(real, shown, running, real.waitingNow(), 1);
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
