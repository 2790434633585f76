package io.swell.shared.protocol.hosts;

/** Whether a running replica's actor does its work. */
public enum ServingState {
    SERVING,
    /** It takes no message for now, since its turn is overdue or it restarts. Only routers are told of that. */
    FULL,
    /** That has lasted. The replica is no capacity and no load, though its message may still finish. */
    STUCK,
    /** It takes no message, since its node's heap has no room for what it would keep, such as a model. Its actor is sound. */
    WITHOUT_HEAP,
    /** It takes messages, but they fail, lack their usual replies, or end far too quickly. */
    SUSPECT;

    public boolean takesMessages() {
        return this == SERVING || this == SUSPECT;
    }

    public boolean isSick() {
        return this == STUCK || this == SUSPECT;
    }
}
