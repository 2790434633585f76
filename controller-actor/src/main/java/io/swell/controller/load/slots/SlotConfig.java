package io.swell.controller.load.slots;

import io.swell.shared.config.DeploymentConfig;

/**
 * What a deployment declares about the size of its replicas.
 *
 * @param most requests of a replica; with {@code auto}, only their bound
 * @param cpu processors that a replica reserves; 0 for none
 */
public record SlotConfig(int most, Kind kind, double cpu) {

    /** Chooses the {@link Capacity}. */
    public enum Kind {
        FIXED,
        AUTO,
        SERVER
    }

    public static SlotConfig of(DeploymentConfig config) {
        return new SlotConfig(
                config.maxOngoingRequests(),
                config.isServer() ? Kind.SERVER : config.measuresSlots() ? Kind.AUTO : Kind.FIXED,
                config.resources().amounts().getOrDefault("cpu", 0.0));
    }

    /** Without processors. */
    public static SlotConfig fixed(int slots) {
        return new SlotConfig(slots, Kind.FIXED, 0);
    }

    /** The slots of a replica before anything is measured. */
    public int first() {
        return kind == Kind.FIXED ? most : Math.min(most, MeasuredSlots.FIRST);
    }

    /** Whether the controller chooses the slots. */
    public boolean isMeasured() {
        return kind == Kind.AUTO;
    }
}
