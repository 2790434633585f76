package io.swell.shared.protocol.routes;

/** How far the controller is with keeping a deployment's actors the same, so that none misses a broadcast. */
public enum BroadcastHold {
    NONE,

    /** A first broadcast waits, and the actors that are to get it start. */
    STARTING,

    /** They run, and Swell adds, moves and stops none of its own accord. */
    HELD
}
