package io.swell.controller.load.slots;

/** What keeps a replica from taking more calls. */
public enum SlotLimit {

    /** A written {@code max-ongoing-requests}. */
    FIXED,

    /** {@code max-auto-requests}. */
    BOUND,

    CPU,

    /** More calls only wait for each other. */
    CONTENTION,

    /** With more calls, they failed or stopped ending. */
    FAILURES,

    /** What the calls hold would fill the heap. */
    HEAP,
    /** More calls would only wait in the handler's actor. */
    ACTOR
}
