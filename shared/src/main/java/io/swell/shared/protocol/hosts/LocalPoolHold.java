package io.swell.shared.protocol.hosts;

/** Why a local pool starts no further actor. */
public enum LocalPoolHold {
    NONE,

    /** Its size is 1, and {@code max-replicas} is not written. Such a pool keeps messages in order. */
    POOL_OF_ONE,

    /** A new actor would have missed a broadcast. */
    BROADCAST
}
