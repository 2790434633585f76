package io.swell.simulator.peers;

import io.swell.controller.autoscaling.tracking.Proposal;
import io.swell.controller.autoscaling.tracking.ScalingRules;
import io.swell.controller.autoscaling.tracking.ScalingRules.Select;
import io.swell.controller.autoscaling.tracking.ScalingRules.Step;
import io.swell.controller.autoscaling.tracking.ScalingRules.Unit;
import io.swell.controller.autoscaling.tracking.Tolerance;
import io.swell.controller.autoscaling.tracking.TrackedScale;
import io.swell.controller.status.verdict.FollowingHpa;
import io.swell.simulator.Conditions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Kubernetes' HorizontalPodAutoscaler, for all comparisons. At each sync it gets a sample, and decides by an older one. Times are in seconds. */
public final class Hpa {

    public static final int SYNC_SECONDS = FollowingHpa.SYNC_SECONDS;

    private static final long SECOND_MICROS = 1_000_000;

    /**
     * The field {@code behavior} of an HPA, and the age of its metrics.
     *
     * @param lagSeconds a multiple of {@link #SYNC_SECONDS}
     */
    public record Behavior(ScalingRules up, ScalingRules down, Tolerance tolerance, int lagSeconds) {

        /** The kubelet collects every 10 to 15 s, and metrics-server or Prometheus asks it every 15 to 60 s. */
        public static final Behavior DEFAULT =
                new Behavior(ScalingRules.DEFAULT_UP, ScalingRules.DEFAULT_DOWN, Tolerance.DEFAULT, 30);

        /** Of the HPA that follows Swell's number. */
        public static final Behavior FOLLOWING = new Behavior(
                new ScalingRules(Select.MAX, 0, List.of(new Step(Unit.PERCENT, 1_000, SYNC_SECONDS * SECOND_MICROS))),
                new ScalingRules(
                        Select.MAX,
                        FollowingHpa.WINDOW_SECONDS * SECOND_MICROS,
                        DEFAULT.down().steps()),
                new Tolerance(0, 0),
                FollowingHpa.LAG_SECONDS);
    }

    /** A metric's sum over all pods, and the pods that were ready. */
    public record Sample(double value, int ready) {}

    private final Deque<Sample> onTheirWay = new ArrayDeque<>();
    private final Behavior behavior;
    private final Conditions bounds;
    private TrackedScale scale;

    public Hpa(Behavior behavior, Conditions bounds, int pods) {
        this.behavior = behavior;
        this.bounds = bounds;
        restart(0, pods);
    }

    /** Forgets its recommendations, as when KEDA wakes a deployment. */
    public void restart(double now, int pods) {
        scale = new TrackedScale(behavior.up(), behavior.down(), bounds.bounded(1), bounds.maxReplicas());
        scale.seed(Math.round(now * SECOND_MICROS), pods);
    }

    /** Takes the sample of this sync, and returns the one that has reached the HPA; empty in the first syncs. */
    public Optional<Sample> see(Sample latest) {
        onTheirWay.add(latest);
        return onTheirWay.size() > behavior.lagSeconds() / SYNC_SECONDS
                ? Optional.of(onTheirWay.remove())
                : Optional.empty();
    }

    /** The pods for a metric of each ready pod, such as its CPU use. */
    public int byUtilization(double now, Sample seen, double target, int pods, int ready) {
        int sampled = Math.max(1, seen.ready());
        int counted = Math.max(1, Math.min(sampled, ready)); // a newer pod has no metric yet
        double ratio = seen.value() / sampled / target;
        return decide(
                now,
                pods,
                Proposal.perReplica(ratio, counted, Math.max(0, pods - counted), pods, behavior.tolerance()));
    }

    /** The pods for an external metric, of which each should have {@code target}. */
    public int byAverageValue(double now, Sample seen, double target, int pods) {
        return decide(now, pods, Proposal.averageValue(seen.value(), target, pods, behavior.tolerance()));
    }

    private int decide(double now, int pods, int proposed) {
        return scale.decide(Math.round(now * SECOND_MICROS), pods, bounds.bounded(Math.max(1, proposed)));
    }
}
