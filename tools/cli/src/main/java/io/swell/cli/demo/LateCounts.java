package io.swell.cli.demo;

import io.swell.node.demo.DemoMessage;

/** Counts one router's messages by the sender's clock. One that has ended without a reply is late too. */
record LateCounts(long ended, long late) implements DemoMessage {

    static final LateCounts ZERO = new LateCounts(0, 0);

    LateCounts plus(LateCounts other) {
        return new LateCounts(ended + other.ended, late + other.late);
    }
}
