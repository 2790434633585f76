package io.swell.simulator.cost;

import io.swell.simulator.Conditions;
import io.swell.simulator.Routing;
import io.swell.simulator.Trace;
import io.swell.simulator.peers.Hpa;

/** Gives the {@link Hpa} of one deployment its metric, and takes the last pod away as KEDA does. */
final class PodScaling {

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

    private final Setting setting;
    private final Conditions bounds;
    private final ServedLoad queue;
    private final Hpa hpa;
    private double measured;
    private int usedAt;

    PodScaling(Setting setting, Conditions bounds, ServedLoad queue) {
        this.setting = setting;
        this.bounds = bounds;
        this.queue = queue;
        this.hpa = new Hpa(Hpa.Behavior.DEFAULT, bounds, initialPods());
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

    /** Returns how many pods there should be. */
    int sync(int now, int pods, int ready) {
        queue.playUntil(now);
        double integral = setting.metric == Metric.UTILIZATION ? queue.usedSeconds() : queue.ongoingSeconds();
        Hpa.Sample latest = new Hpa.Sample(Math.max(0, integral - measured) / Hpa.SYNC_SECONDS, ready);
        measured = integral;
        return hpa.see(latest).map(seen -> decide(now, seen, pods, ready)).orElse(pods);
    }

    private int decide(int now, Hpa.Sample seen, int pods, int ready) {
        usedAt = seen.value() > 1e-6 ? now : usedAt; // above the rounding errors of the integrals
        // A minimum above one is there for availability, which the comparison must not give up.
        if (setting.metric == Metric.REQUESTS_TO_ZERO
                && bounds.minReplicas() <= 1
                && now - usedAt >= COOLDOWN_SECONDS) {
            return 0;
        }
        int current = Math.max(1, pods);
        if (pods == 0) {
            hpa.restart(now, current);
        }
        double target = setting.percent / 100.0 * queue.capacity();
        return setting.metric == Metric.UTILIZATION
                ? hpa.byUtilization(now, seen, target, current, ready)
                : hpa.byAverageValue(now, seen, target, current);
    }
}
