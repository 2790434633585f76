package io.swell.spring.listeners;

/**
 * The messages of one container that are acknowledged after their method has returned. If Swell stopped the container before that, the
 * broker would deliver them again. Thread-safe.
 */
interface LateAcknowledgements {

    /** For a container that acknowledges by itself. */
    LateAcknowledgements NONE = new LateAcknowledgements() {};

    /** Whether the last replica must stay for them. */
    default boolean areDue() {
        return false;
    }

    /** Whether the container may stop now. From the first call on, it works towards that. */
    default boolean prepareStop() {
        return true;
    }

    /** Whether the replica may end, once its container has stopped. */
    default boolean areOver() {
        return true;
    }
}
