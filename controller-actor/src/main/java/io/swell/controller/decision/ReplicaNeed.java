package io.swell.controller.decision;

import io.swell.controller.load.WholeReplicas;
import io.swell.shared.config.AutoscalingConfig;
import java.util.Set;

/**
 * The number of replicas for which the node pools should provide capacity: the target without the scaling delays. It is higher than
 * the target while {@code upscale-delay} runs, and lower while only a delay or a stabilization window holds the target up.
 *
 * @param least the part of {@code replicas} that does not depend on load. That is the minimum; it is all of them if something other
 *     than load set the target, such as a manual order
 */
public record ReplicaNeed(int replicas, int least) {

    /** Policies that divide the ongoing requests by {@code target-ongoing-requests}. */
    private static final Set<String> PROPORTIONAL =
            Set.of(AutoscalingConfig.ONGOING_REQUESTS, "panic-window", "target-tracking");

    /** Whether the deployment's policy counts waiting requests like running ones. */
    public static boolean isProportional(AutoscalingConfig config) {
        return PROPORTIONAL.contains(config.policy());
    }

    static ReplicaNeed exactly(int replicas) {
        return new ReplicaNeed(replicas, replicas);
    }

    /**
     * @param most replicas that are worth nodes
     * @param hasBudget whether a budget may refuse what is wanted beyond the target
     */
    static ReplicaNeed of(Decision latest, int most, ReplicaBounds bounds, boolean hasBudget) {
        int target = latest.needed();
        Decision ofLoad = latest.withoutIdleActors();
        return switch (ofLoad.reason().nodes) {
            case ALWAYS, NOT_FOR_IDLE -> exactly(target);
            case KEPT -> exactly(Math.min(target, bounds.clamp(most)));
            case FOR_TARGET -> of(target, most, bounds);
            case FOR_LOAD -> of(Math.min(target, bounds.clamp(forLoad(ofLoad.basis()))), most, bounds);
            case AHEAD ->
                of(hasBudget ? target : bounds.clamp(ofLoad.basis().wanted().replicas()), most, bounds);
            case AS_DESIRED -> of(Math.min(target, bounds.clamp(WholeReplicas.up(ofLoad.desired()))), most, bounds);
        };
    }

    private static ReplicaNeed of(int replicas, int most, ReplicaBounds bounds) {
        int least = Math.min(replicas, bounds.lower());
        return new ReplicaNeed(Math.max(least, Math.min(replicas, most)), least);
    }

    /** Two of the proportional policies have their delays inside. */
    private static int forLoad(Decision.Basis basis) {
        AutoscalingConfig config = basis.config();
        if (!isProportional(config) || config.policy().equals(AutoscalingConfig.ONGOING_REQUESTS)) {
            return Integer.MAX_VALUE;
        }
        double ongoing = Math.max(basis.load().ongoing(), basis.load().liveOngoing());
        return WholeReplicas.up(ongoing / config.targetOngoingRequests());
    }
}
