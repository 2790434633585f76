package io.swell.simulator.frontier;

/**
 * How a point compares with others. It dominates another one if it has neither higher cost nor more late requests, and less
 * of at least one of them.
 */
public enum Standing {

    /** Another point of the same contender dominates it. */
    DOMINATED,

    /** No point of the same contender dominates it, but one of another does. */
    OWN,

    /** No point dominates it. */
    OVERALL
}
