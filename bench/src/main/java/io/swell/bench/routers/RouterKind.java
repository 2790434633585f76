package io.swell.bench.routers;

import java.util.Locale;

/** A way to spread messages over actors. */
enum RouterKind {
    SWELL,
    GROUP,
    SMALLEST_MAILBOX,
    BALANCING_POOL,
    HASHING_POOL,
    RESIZER,
    EXPLORING_RESIZER,
    PULLING_3,
    PULLING_4,
    PULLING_1000;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The flow-control window of work pulling; 0 for other peers. With 2, a worker stalls after its second message until a timer fires. */
    int window() {
        return switch (this) {
            case PULLING_3 -> 3;
            case PULLING_4 -> 4;
            case PULLING_1000 -> 1_000;
            default -> 0;
        };
    }

    /** Callers share a pool, and the one producer that a pulling worker can have. */
    boolean hasRouterPerCaller() {
        return this == SWELL || this == GROUP;
    }

    /** The pools look into their routees' mailboxes. */
    boolean worksBetweenNodes() {
        return hasRouterPerCaller() || window() > 0;
    }

    boolean resizes() {
        return this == RESIZER || this == EXPLORING_RESIZER;
    }
}
