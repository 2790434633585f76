package io.swell.simulator.cost;

import io.swell.controller.autoscaling.tracking.Proposal;
import io.swell.controller.autoscaling.tracking.ScalingRules;
import io.swell.controller.autoscaling.tracking.Tolerance;
import io.swell.controller.autoscaling.tracking.TrackedScale;
import io.swell.simulator.Conditions;
import io.swell.simulator.Routing;
import io.swell.simulator.Trace;
import java.util.ArrayDeque;
import java.util.Deque;

/** The HorizontalPodAutoscaler of one deployment, with its default behaviour. It sees each mean of 15 s two syncs after its end. */
final class PodScaling {

    static final int SYNC_SECONDS = 15;

    /** The kubelet collects every 10 to 15 s, and metrics-server or Prometheus asks it every 15 to 60 s. */
    private static final int LAG_SECONDS = 30;

    /** KEDA's {@code cooldownPeriod}. */
    private static final int COOLDOWN_SECONDS = 300;

    /** What the autoscaler measures. */
    enum Metric {
        /** CPU utilization: waiting requests are not seen. */
        UTILIZATION("HPA"),
        /** Waiting and running requests, as KEDA would read them from a gateway. */
        REQUESTS("KEDA"),
        /** The same, and an idle deployment has no pod. */
        REQUESTS_TO_ZERO("KEDA to zero");

        private final String words;

        Metric(String words) {
            this.words = words;
        }
    }

    /** @param percent the target, of a pod's capacity */
    record Setting(Metric metric, int percent, Routing routing) {

        /** Behind a Service. */
        Setting(Metric metric, int percent) {
            this(metric, percent, Routing.RANDOM);
        }

        String words() {
            return metric.words + " at " + percent + " %";
        }
    }

    /** The mean of a metric over all pods, and the pods that were ready. */
    private record Sample(double mean, int ready) {}

    private final Deque<Sample> onTheirWay = new ArrayDeque<>();
    private final Setting setting;
    private final Conditions bounds;
    private final ServedLoad queue;
    private TrackedScale scale;
    private double measured;
    private int usedAt;

    PodScaling(Setting setting, Conditions bounds, ServedLoad queue) {
        this.setting = setting;
        this.bounds = bounds;
        this.queue = queue;
        this.scale = newScale(0, initialPods());
    }

    /** Whether KEDA could ever take the last pod of this deployment. */
    static boolean mayReachZero(Trace trace, Conditions bounds, double seconds) {
        double longestGap = 0;
        double before = 0;
        for (int i = 0; i <= trace.size(); i++) {
            double at = i < trace.size() ? trace.arrival(i) : seconds;
            longestGap = Math.max(longestGap, at - before);
            before = at;
        }
        return bounds.minReplicas() <= 1 && longestGap >= COOLDOWN_SECONDS;
    }

    int initialPods() {
        return bounds.bounded(Math.max(1, bounds.warmReplicas()));
    }

    private TrackedScale newScale(int now, int pods) {
        TrackedScale seeded = new TrackedScale(
                ScalingRules.DEFAULT_UP, ScalingRules.DEFAULT_DOWN, bounds.bounded(1), bounds.maxReplicas());
        seeded.seed(now * 1_000_000L, pods);
        return seeded;
    }

    /** Returns how many pods there should be. */
    int sync(int now, int pods, int ready) {
        queue.playUntil(now);
        double integral = setting.metric == Metric.UTILIZATION ? queue.usedSeconds() : queue.ongoingSeconds();
        onTheirWay.add(new Sample(Math.max(0, integral - measured) / SYNC_SECONDS, ready));
        measured = integral;
        if (onTheirWay.size() <= LAG_SECONDS / SYNC_SECONDS) {
            return pods;
        }
        Sample seen = onTheirWay.remove();
        double mean = seen.mean();
        usedAt = mean > 1e-6 ? now : usedAt; // above the rounding errors of the integrals
        // A minimum above one is there for availability, which the comparison must not give up.
        if (setting.metric == Metric.REQUESTS_TO_ZERO
                && bounds.minReplicas() <= 1
                && now - usedAt >= COOLDOWN_SECONDS) {
            return 0;
        }
        int current = Math.max(1, pods);
        if (pods == 0) {
            scale = newScale(now, current);
        }
        double target = setting.percent / 100.0 * queue.capacity();
        int sampled = Math.max(1, seen.ready());
        int counted = Math.max(1, Math.min(sampled, ready)); // a newer pod has no metric yet
        int proposed = setting.metric == Metric.UTILIZATION
                ? Proposal.perReplica(mean / sampled / target, counted, current - counted, current, Tolerance.DEFAULT)
                : Proposal.averageValue(mean, target, current, Tolerance.DEFAULT);
        return scale.decide(now * 1_000_000L, current, bounds.bounded(Math.max(1, proposed)));
    }
}
