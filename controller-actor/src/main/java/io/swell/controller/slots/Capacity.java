package io.swell.controller.slots;

import org.jspecify.annotations.Nullable;

/** How many calls a deployment's replicas can take, and how full they are. The configuration chooses the kind. One thread only. */
public sealed interface Capacity permits FixedSlots, AutoSlots, ServerNodes {

    /** @param before that of the previous configuration */
    static Capacity of(SlotConfig config, MeasuredCalls calls, @Nullable Capacity before) {
        return switch (config.kind()) {
            case FIXED -> new FixedSlots(config, calls);
            case AUTO -> new AutoSlots(config, calls, before == null ? 0 : before.present());
            case SERVER -> before instanceof ServerNodes ? before : new ServerNodes(calls);
        };
    }

    /** The calls that a replica takes now. */
    int present();

    /** The same without slots that are on trial. The present load gets its replicas by this number. */
    default int proven() {
        return present();
    }

    /** The calls that a replica would take if they came. The reserve for later load is planned with this number. */
    default int reach() {
        return present();
    }

    /** How full the replicas are with so many running calls. */
    Fullness fullness(double running, int replicas);

    /** What the calls have used in the last seconds. */
    CallUse use();

    /**
     * Learns from about a second.
     *
     * @param mayTry false while the concurrency is limited or tested in another way
     */
    default void watch(Step step, boolean mayTry) {}

    default SlotLimit limit() {
        return SlotLimit.FIXED;
    }

    default boolean isOnTrial() {
        return false;
    }

    /** Whether a queue would get further slots within seconds. */
    default boolean canGrow() {
        return false;
    }
}
