package io.swell.equivalence;

/** Where a feature's actor runs. */
enum Place {
    POOL,

    /** In a local pool of Swell's. */
    LOCAL_POOL,
    /** Behind Swell's router, on its caller's node. */
    ONE_NODE,
    /** Behind Swell's router, on another node than its caller. */
    TWO_NODES
}
