package io.swell.controller.decision;

import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.decision.DecisionReason.Nodes;
import io.swell.shared.config.AutoscalingConfig;
import org.jspecify.annotations.Nullable;

/**
 * What was decided for one deployment, and the numbers behind it. {@link Decider} makes it from load and policy. A
 * {@link TargetRule} or a budget may override it: the overriding decision contains the first one.
 *
 * @param before target before
 * @param target replicas the deployment has from now on
 * @param reason the rule that decided in the end
 * @param overridden the decision that this one overrides; null for none
 */
public record Decision(
        int before,
        int target,
        DecisionReason reason,
        Basis basis,
        @Nullable Overridden overridden) {

    /**
     * The numbers behind a decision.
     *
     * @param atMicros monotonic time of the controller's process
     * @param config of the deployment
     * @param running replicas observed to run
     * @param coverage which processes reported
     * @param schedule name of the schedule window whose bound applied; empty for none
     * @param followed what the policy says it followed; empty for nothing
     * @param queue limits of its queue or scale target
     */
    public record Basis(
            long atMicros,
            AutoscalingConfig config,
            int running,
            Load load,
            Wanted wanted,
            Delay delay,
            Coverage coverage,
            String schedule,
            String followed,
            QueueLimits queue) {

        private Basis with(Delay other, String says) {
            return new Basis(atMicros, config, running, load, wanted, other, coverage, schedule, says, queue);
        }
    }

    /**
     * The load.
     *
     * @param ongoing requests, over the look-back window
     * @param assumed requests that the policy was asked for in the end; differs if processes do not report
     * @param windowMicros how much of the look-back period has been watched
     * @param liveOngoing requests waiting or running at that instant
     */
    public record Load(double ongoing, double assumed, long windowMicros, double liveOngoing) {}

    /**
     * What the policy wanted.
     *
     * @param desired replicas and parts of replicas; the target where the policy was not asked
     * @param replicas the same after the scaling factors, before delay and bounds
     * @param failure what went wrong in the policy; empty for nothing
     */
    public record Wanted(double desired, int replicas, String failure) {}

    /**
     * How long another number has been wanted, and how long it must be; both 0 without a delay. For a fallback: how long
     * there has been no data.
     */
    public record Delay(long lastedMicros, long ofMicros) {
        static final Delay NONE = new Delay(0, 0);
    }

    /**
     * A decision that another one overrides.
     *
     * @param budget name of the budget that overrides it; empty for none
     * @param remainingMicros how much longer a manual order holds; {@link Long#MAX_VALUE} until scaling is resumed
     */
    public record Overridden(Decision decision, String budget, long remainingMicros) {}

    public long atMicros() {
        return basis.atMicros();
    }

    /** Replicas and parts of replicas that the policy wanted, before factors, delay and bounds. */
    public double desired() {
        return basis.wanted().desired();
    }

    /** The part of the target that is no idle actors. */
    public int needed() {
        return Math.min(target, withoutBudget().withoutIdleActors().target);
    }

    /** The target that the rules gave before {@code recommend-only} and a budget. */
    int recommended() {
        Decision own = withoutBudget();
        return own.overridden != null && own.reason == DecisionReason.RECOMMENDS_ONLY
                ? own.overridden.decision().target
                : own.target;
    }

    private Decision withoutBudget() {
        return overridden == null || overridden.budget().isEmpty() ? this : overridden.decision();
    }

    /** The decision to which this one only adds idle actors; itself if it adds none. */
    Decision withoutIdleActors() {
        return overridden != null && reason.nodes == Nodes.NOT_FOR_IDLE
                ? overridden.decision().withoutIdleActors()
                : this;
    }

    public boolean changesTarget() {
        return before != target;
    }

    /** Whether it changes the target, or the advice of a deployment that only recommends. */
    boolean isChange() {
        return changesTarget()
                || (reason == DecisionReason.RECOMMENDS_ONLY
                        && overridden != null
                        && overridden.decision().changesTarget());
    }

    /**
     * The same with the numbers of the policy, which are formatted only when someone reads them: that takes longer than
     * the decision.
     */
    Decision explained(String followed) {
        return followed.isEmpty()
                ? this
                : new Decision(before, target, reason, basis.with(basis.delay(), followed), overridden);
    }

    /** The fallback replicas, since data has been missing for too long. */
    Decision fallBack(int replicas, Delay missing) {
        return new Decision(before, replicas, DecisionReason.FALLBACK, basis.with(missing, ""), overridden);
    }

    /** The same decision with other targets. */
    Decision between(int from, int to) {
        return from == before && to == target ? this : new Decision(from, to, reason, basis, overridden);
    }
}
