package io.swell.simulator;

import java.util.ArrayDeque;

/**
 * The simulated replicas that are still starting. They become ready in the order in which they were ordered; the newest are cancelled
 * first.
 */
final class StartingReplicas {

    record Start(int replica, double orderedAt, double readyAt) {}

    private final ArrayDeque<Start> starts = new ArrayDeque<>();

    int size() {
        return starts.size();
    }

    /** When the oldest is ready; {@link Double#POSITIVE_INFINITY} if there is none. */
    double nextAt() {
        return starts.isEmpty() ? Double.POSITIVE_INFINITY : starts.getFirst().readyAt();
    }

    /** Adds one, which is ready no earlier than the others. */
    void add(int replica, double now, double seconds) {
        double others = starts.isEmpty() ? now : starts.getLast().readyAt();
        starts.add(new Start(replica, now, Math.max(now + seconds, others)));
    }

    /** Removes the oldest one. */
    Start pollOldest() {
        return starts.removeFirst();
    }

    /** Cancels the newest one. */
    void dropNewest() {
        starts.removeLast();
    }
}
