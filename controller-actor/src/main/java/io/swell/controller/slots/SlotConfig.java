package io.swell.controller.slots;

import io.swell.shared.config.DeploymentConfig;

/**
 * What a deployment declares about the size of its replicas.
 *
 * @param most requests of a replica
 * @param isMeasured whether that is only the bound of {@code max-ongoing-requests = auto}
 * @param cpu processors that a replica reserves; 0 for none
 */
public record SlotConfig(int most, boolean isMeasured, double cpu) {

    public static SlotConfig of(DeploymentConfig config) {
        return new SlotConfig(
                config.maxOngoingRequests(),
                config.measuresSlots(),
                config.resources().amounts().getOrDefault("cpu", 0.0));
    }

    /** Without processors. */
    public static SlotConfig fixed(int slots) {
        return new SlotConfig(slots, false, 0);
    }

    /** The slots of a replica before anything is measured. */
    public int first() {
        return isMeasured ? Math.min(most, MeasuredSlots.FIRST) : most;
    }
}
