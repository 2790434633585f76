package io.swell.handle;

/** Decides which waiting calls get a free slot first. A call waits for as long as any of a higher priority does. */
public enum Priority {
    /** Waits for all others, and is the first to be refused when the queue is full. */
    LOW(-1),
    NORMAL(0),
    HIGH(1);

    private final int level;

    Priority(int level) {
        this.level = level;
    }

    /** As in {@link io.swell.shared.trace.CallChain#priority()}. */
    int level() {
        return level;
    }
}
