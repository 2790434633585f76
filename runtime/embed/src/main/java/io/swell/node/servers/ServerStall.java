package io.swell.node.servers;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether a server is stuck: requests pile up, and none has ended for long. Probes at the server's own port would time out then,
 * but Swell's do not pass its queue. A stuck server is not ready. It must be restarted only if the cause is proven to be in this JVM,
 * since a database that stalls makes all nodes stuck together. One thread observes.
 */
final class ServerStall {

    /** What the requests did during about a second. */
    enum Flow {
        /** One has ended, or there is none. */
        MOVES,
        /** None has ended, as with long requests. */
        RUNS,
        /** None has ended, and others wait for a thread, their turn or a lock. */
        PILES_UP
    }

    private static final Duration LEAST_PATIENCE = Duration.ofMinutes(1);

    private final long patienceSeconds;
    private final Supplier<Optional<String>> findDeadlock;

    /** Counted in observations, so that a pause of the JVM is no stall. */
    private volatile long stuckSeconds;

    private volatile Optional<String> deadlock = Optional.empty();

    ServerStall(Duration longestJob, Supplier<Optional<String>> findDeadlock) {
        this.patienceSeconds = Math.max(LEAST_PATIENCE.toSeconds(), longestJob.toSeconds());
        this.findDeadlock = findDeadlock;
    }

    /** To be called once a second. Returns whether the server has just become stuck. */
    boolean observe(Flow flow) {
        // Callers leave a node that is not ready. That empties its queue, but cures nothing.
        long seconds = flow == Flow.PILES_UP || (flow == Flow.RUNS && isStuck()) ? stuckSeconds + 1 : 0;
        stuckSeconds = seconds;
        if (seconds % LEAST_PATIENCE.toSeconds() == 0) {
            deadlock = seconds == 0 ? Optional.empty() : findDeadlock.get();
        }
        return seconds == patienceSeconds;
    }

    private boolean isStuck() {
        return stuckSeconds >= patienceSeconds || deadlock.isPresent();
    }

    Optional<String> whyNotReady() {
        return isStuck()
                ? Optional.of("requests pile up at its server, which has answered none for " + stuckSeconds + " s")
                : Optional.empty();
    }

    Optional<String> whyNotAlive() {
        return deadlock.map(cause -> "its server is deadlocked, since " + cause + "; restart the node");
    }
}
