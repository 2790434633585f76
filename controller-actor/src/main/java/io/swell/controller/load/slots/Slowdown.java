package io.swell.controller.load.slots;

/**
 * What a deployment's own calls show when they are slow. It steers the trials of slots, which also run without nodes. Of the constants that
 * apply, the first one counts. For operators and the node planner it is only evidence, from which the diagnosis finds the cause.
 */
public enum Slowdown {
    /** One more replica is tried all the same, since it brings fresh threads and connections. */
    STALLED,
    CPU,

    /** Their nested calls wait for another deployment. */
    CALLEE,
    /** More replicas have failed to raise the throughput. */
    FULL_BEHIND,

    /** The load that is left without the warm-up counts as usual. */
    WARMING,

    /** Threads, a connection pool or a lock. */
    FULL_IN_JVM,

    /** They pile up at a constant throughput. */
    UNEXPLAINED,
    SLOWER_DEPENDENCY,
    NONE;

    public boolean slotsHelp() {
        return this == WARMING || this == SLOWER_DEPENDENCY || this == NONE;
    }

    /** Whether the time of calls changes for a reason that a trial of other slots would mistake for its own effect. */
    boolean misleadsTrials() {
        return this == CPU || this == CALLEE || this == WARMING;
    }
}
