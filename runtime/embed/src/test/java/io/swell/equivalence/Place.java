package io.swell.equivalence;

/** Where a feature's actor runs. */
enum Place {
    POOL,
    /** Behind Swell, on its caller's node. */
    ONE_NODE,
    /** Behind Swell, on another node than its caller. */
    TWO_NODES
}
