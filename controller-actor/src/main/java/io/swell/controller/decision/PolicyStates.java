package io.swell.controller.decision;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the states of policies that changed and must be saved: of custom policies at most every ten seconds; of built-in
 * ones, which all deployments may use, at most once a minute, spread over that minute.
 */
final class PolicyStates {

    static final long INTERVAL_MICROS = 10_000_000;
    static final long LEARNED_INTERVAL_MICROS = 60_000_000;

    /** 2^32 / golden ratio: its multiples are far apart. */
    private static final int GOLDEN = 0x9E3779B9;

    private final DueDeployments<Keeper> due = new DueDeployments<>();

    /** One policy, and its last saved state. */
    static final class Keeper {
        private final DeploymentScaler deployment;
        private final DueDeployments.Slot<Keeper> slot = new DueDeployments.Slot<>(this);
        private final boolean isBuiltIn;
        private byte[] kept = {};
        private boolean isDue;

        Keeper(DeploymentScaler deployment) {
            this.deployment = deployment;
            this.isBuiltIn = !deployment.policy().isCustom();
        }

        private long dueMicros(long nowMicros) {
            if (!isBuiltIn) {
                return nowMicros + INTERVAL_MICROS;
            }
            long spread = Integer.toUnsignedLong(deployment.id().name().hashCode() * GOLDEN);
            long momentInInterval = (spread * LEARNED_INTERVAL_MICROS) >>> Integer.SIZE;
            return nowMicros
                    + LEARNED_INTERVAL_MICROS
                    - Math.floorMod(nowMicros - momentInInterval, LEARNED_INTERVAL_MICROS);
        }

        /** A built-in policy only returns a state that has changed, which spares a copy for each deployment. */
        private boolean isNews(byte[] state) {
            if (isBuiltIn) {
                return true;
            }
            boolean isNew = !Arrays.equals(state, kept);
            kept = state;
            return isNew;
        }
    }

    /** The policy was asked: its state may have changed. */
    void decided(Keeper keeper, long nowMicros) {
        if (!keeper.isDue) {
            keeper.isDue = true;
            due.schedule(keeper.slot, keeper.dueMicros(nowMicros));
        }
    }

    /** The policy's deployment was removed. */
    void forget(Keeper keeper) {
        keeper.isDue = true; // so that a later decision does not schedule it again
        due.schedule(keeper.slot, DueDeployments.NEVER);
    }

    /** The changed states that are due. */
    List<PolicyState> take(long nowMicros) {
        List<PolicyState> changed = new ArrayList<>();
        due.takeDue(nowMicros, keeper -> {
            keeper.isDue = false;
            DeploymentScaler deployment = keeper.deployment;
            deployment
                    .state(nowMicros)
                    .filter(keeper::isNews)
                    .ifPresent(state -> changed.add(
                            new PolicyState(deployment.id(), deployment.config().policy(), state)));
        });
        return changed;
    }
}
