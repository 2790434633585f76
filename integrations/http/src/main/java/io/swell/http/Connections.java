package io.swell.http;

import io.swell.shared.config.HttpSettings;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The open connections. At the limit a new one replaces the one that has waited longest for a request. Thread-safe. */
final class Connections {

    /** The head of a request may take half of this: 16 KiB in the decoder's buffer, and again as text. */
    private static final long HEAP_PER_CONNECTION = 64 * 1_024;

    private static final int MOST_BY_DEFAULT = 10_000;

    /** A client may be about to use a connection that was busy more recently. */
    static final long IN_USE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private final int most;
    private volatile boolean isDraining;

    Connections(HttpSettings settings, long heapBytes) {
        this.most = settings.maxConnections().orElse((int) Math.min(MOST_BY_DEFAULT, heapBytes / HEAP_PER_CONNECTION));
    }

    /** Whether there is room for it. */
    synchronized boolean add(Connection connection, long now) {
        if (open.size() >= most) {
            Connection oldest = null;
            long longest = IN_USE_NANOS;
            for (Connection other : open) {
                long waited = other.waitedForRequest(now);
                if (waited >= longest) {
                    oldest = other;
                    longest = waited;
                }
            }
            if (oldest == null) {
                return false;
            }
            open.remove(oldest);
            oldest.evict();
        }
        return open.add(connection);
    }

    void remove(Connection connection) {
        open.remove(connection);
    }

    int count() {
        return open.size();
    }

    int busyFor(Duration age) {
        long now = System.nanoTime();
        return (int) open.stream()
                .filter(connection -> connection.isBusyFor(age.toNanos(), now))
                .count();
    }

    int most() {
        return most;
    }

    /** From now on each connection ends after its response, or when it is not in use. */
    void drain() {
        isDraining = true;
        open.forEach(Connection::checkSoon);
    }

    boolean isDraining() {
        return isDraining;
    }

    /** Whether only streams are left. Their replicas wait for them. */
    boolean areDrained() {
        return open.stream().noneMatch(Connection::needsHandles);
    }
}
