package io.swell.spring.listeners;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The containers of one listener in this JVM, and whether the application lets them run. Thread-safe. */
final class ReplicaContainers {

    private final List<ReplicaContainer> all = new CopyOnWriteArrayList<>();
    private volatile boolean isStarted;
    private volatile boolean wasStarted;
    private volatile boolean isClosing;

    /** The replicas start their containers shortly afterwards. */
    synchronized void start() {
        isStarted = true;
        wasStarted = true;
    }

    /** No further job begins. Completes when the running jobs have ended, or immediately while the context closes. */
    CompletableFuture<Void> stop() {
        CompletableFuture<Void> stopped = stop(false);
        all.forEach(ReplicaContainer::returnHeld);
        return stopped;
    }

    /**
     * As Spring's blocking stop. The caller may be one of the jobs, so the wait has a limit.
     *
     * @param runsHeld whether prefetched messages run until then
     */
    void stopWithin(Duration limit, boolean runsHeld) {
        stop(runsHeld && !isClosing)
                .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        all.forEach(ReplicaContainer::returnHeld);
    }

    private CompletableFuture<Void> stop(boolean runsHeld) {
        synchronized (this) {
            isStarted = false;
        }
        CompletableFuture<Void> stopped = CompletableFuture.allOf(
                all.stream().map(container -> container.stop(runsHeld)).toArray(CompletableFuture[]::new));
        return isClosing ? completedFuture(null) : stopped;
    }

    void close() {
        isClosing = true;
    }

    boolean isStarted() {
        return isStarted;
    }

    boolean wasStarted() {
        return wasStarted;
    }

    boolean isClosing() {
        return isClosing;
    }

    /** Returns false if the application has stopped the listener. */
    synchronized boolean add(ReplicaContainer container) {
        return isStarted && all.add(container);
    }

    void remove(ReplicaContainer container) {
        all.remove(container);
    }

    boolean awaitAcknowledgements() {
        return all.stream().anyMatch(container -> container.acknowledgements().areDue());
    }

    /** The lowest number that no container has. */
    int freeNumber() {
        return IntStream.iterate(0, number -> number + 1)
                .filter(number -> all.stream().noneMatch(container -> container.number() == number))
                .findFirst()
                .orElseThrow();
    }

    <C> Stream<C> stream(Class<C> type) {
        return all.stream().map(container -> type.cast(container.springs()));
    }
}
