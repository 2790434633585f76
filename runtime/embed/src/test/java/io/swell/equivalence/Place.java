package io.swell.equivalence;

/** Where a feature's actor runs. */
enum Place {
    POOL,

    /** In a local pool of Swell's. */
    LOCAL_POOL,
    /** Behind Swell's router, on its caller's node. */
    ONE_NODE,
    /** The same after so many quick messages that the actor takes them without requests, on Akka's threads. */
    WARM,
    /** Behind Swell's router, on another node than its caller. */
    TWO_NODES
}
