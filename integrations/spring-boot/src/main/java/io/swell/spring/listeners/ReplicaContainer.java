package io.swell.spring.listeners;

import static java.util.Objects.requireNonNull;

import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.listeners.ScaledListener.Started;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** One of Spring's containers, with the settings that it was created for and the replica that counts its jobs. Thread-safe. */
final class ReplicaContainer {

    private final ListenerReplica replica;
    private final int number;
    private final int prefetch;
    private final List<String> queues;
    private final CompletableFuture<Void> startEnded = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final AtomicBoolean isToStop = new AtomicBoolean();
    private volatile @Nullable SmartLifecycle springs;
    private volatile LateAcknowledgements acknowledgements = LateAcknowledgements.NONE;
    private volatile boolean isAborted;

    ReplicaContainer(ListenerReplica replica, int number, int prefetch, List<String> queues) {
        this.replica = replica;
        this.number = number;
        this.prefetch = prefetch;
        this.queues = queues;
    }

    void create(BrokerAdapter broker) throws Exception {
        springs = broker.newContainer(this);
    }

    SmartLifecycle springs() {
        return requireNonNull(springs);
    }

    void watch(LateAcknowledgements late) {
        acknowledgements = late;
    }

    LateAcknowledgements acknowledgements() {
        return acknowledgements;
    }

    void start(BrokerAdapter broker) {
        try {
            broker.applyPauses(springs());
            springs().start();
        } finally {
            startEnded.complete(null);
        }
    }

    /**
     * May be called again, and during the start. It is not destroyed, since that would remove the timers that it shares with others.
     *
     * @param runsHeld whether it runs its prefetched messages instead of returning them
     */
    CompletableFuture<Void> stop(boolean runsHeld) {
        if (!isToStop.getAndSet(true)) {
            var _ = startEnded
                    .thenCompose(ended -> Containers.stop(springs(), runsHeld))
                    .whenComplete((ended, failure) -> {
                        if (failure != null) {
                            failed(failure);
                        }
                        stopped.complete(null);
                    });
        }
        return stopped;
    }

    /** If it is running its prefetched messages before it stops, it returns the rest instead. Only RabbitMQ's containers do so. */
    void returnHeld() {
        if (isToStop()) {
            SpringField.RABBIT_RUNNING.set(springs(), false);
        }
    }

    boolean isToStop() {
        return isToStop.get();
    }

    boolean isAborted() {
        return isAborted;
    }

    /** Among the listener's containers in this JVM, from 0. */
    int number() {
        return number;
    }

    int prefetch() {
        return prefetch;
    }

    List<String> queues() {
        return queues;
    }

    int slots() {
        return replica.deliveries().slots();
    }

    /** Empty unless the user has written {@code longest-job} or {@code graceful-shutdown-timeout}. */
    Optional<Duration> longestJob() {
        DeploymentConfig config = replica.listener().config();
        return config.drainAwaitsCalls() ? Optional.empty() : Optional.of(config.gracefulShutdownTimeout());
    }

    <M, T extends @Nullable Object> T run(List<M> messages, Function<M, Optional<Instant>> dueSince, Callable<T> job)
            throws Exception {
        return replica.run(messages, dueSince, job);
    }

    Started listener() {
        return replica.listener();
    }

    void failed(Throwable cause) {
        replica.deliveries().failed(cause);
    }

    void recovered() {
        replica.deliveries().recovered();
    }

    /** The library stops it because of an error, not because the application has asked for that. */
    void aborted() {
        isAborted = true;
    }
}
