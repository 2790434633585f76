package io.swell.controller.load.slots;

/**
 * Names why a deployment's calls have become slower. It steers the trials of slots, which also run without nodes. Of the constants that
 * apply, the first one counts. For operators and the node planner it is only evidence, from which the diagnosis finds the cause.
 */
public enum Slowdown {
    /** No call succeeds. The target stays and nothing is learned, but one more replica is tried: it brings fresh threads and connections. */
    STALLED,
    CPU,

    /** Their nested calls wait for another deployment. That time is no load. */
    CALLEE,
    /** More replicas have failed to raise the throughput. Nodes are launched only as a test. */
    FULL_BEHIND,

    /** The load that is left without the warm-up counts as usual. */
    WARMING,

    /** Threads, a connection pool or a lock. The queue gets replicas instead of slots. */
    FULL_IN_JVM,

    /** They pile up at a constant throughput. One node is tried. */
    UNEXPLAINED,

    NONE;

    /** Whether the time of calls changes for a reason that a trial of other slots would mistake for its own effect. */
    boolean misleadsTrials() {
        return this == CPU || this == CALLEE || this == WARMING;
    }
}
