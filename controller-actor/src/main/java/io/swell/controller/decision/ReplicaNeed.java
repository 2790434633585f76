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

    /** Limits the part that depends on load. */
    ReplicaNeed atMost(int most) {
        return new ReplicaNeed(Math.max(least, Math.min(replicas, most)), least);
    }

    /** @param hasBudget whether a budget may refuse what is wanted beyond the target */
    static ReplicaNeed of(Decision latest, int target, ReplicaBounds bounds, boolean hasBudget) {
        Decision.Basis basis = latest.basis();
        int wanted = bounds.clamp(basis.wanted().replicas());
        int replicas;
        switch (latest.reason()) {
            case STALLED,
                    WAITS_FOR_CALLEE,
                    SUBSTITUTES,
                    TRIES_ONE_MORE,
                    SIZE_UNKNOWN,
                    TRIES_FEWER,
                    AT_BOTTLENECK,
                    TRIES_MORE -> replicas = target;

            case WAITS_FOR_UPSCALE_DELAY -> replicas = hasBudget ? target : wanted;
            case WAITS_FOR_DOWNSCALE_DELAY, WAITS_BETWEEN_CHANGES, NOT_WATCHED_YET ->
                replicas = Math.min(target, bounds.clamp(WholeReplicas.up(latest.desired())));
            case AS_WANTED, ENOUGH, AT_MAXIMUM, NOTHING_RUNS ->
                replicas = Math.min(target, bounds.clamp(forLoad(basis)));
            default -> {
                return exactly(target);
            }
        }
        return new ReplicaNeed(replicas, Math.min(replicas, bounds.lower()));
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
