package io.swell.spring.listeners;

import io.swell.spring.listeners.ScaledListener.Started;
import io.swell.worker.QueueConsumer.Deliveries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a container for one replica, until the replica drains or the listener is stopped. Spring cannot change the prefetch of a running
 * container, so another replaces it. The two overlap, or all slots would wait for the longest job of the old container.
 */
final class ListenerReplica {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    private final Started listener;
    private final BrokerAdapter broker;
    private final ReplicaContainers containers;
    private final Deliveries deliveries;
    private final List<CompletableFuture<Void>> retired = new ArrayList<>();

    private final List<LateAcknowledgements> unsettled = new ArrayList<>();
    private final AtomicInteger runningJobs = new AtomicInteger();
    private final AtomicInteger replacedContainers = new AtomicInteger();

    ListenerReplica(Started listener, ReplicaContainers containers, Deliveries deliveries) {
        this.listener = listener;
        this.broker = listener.broker();
        this.containers = containers;
        this.deliveries = deliveries;
    }

    Started listener() {
        return listener;
    }

    Deliveries deliveries() {
        return deliveries;
    }

    /** @param check is run regularly while a container runs */
    void consume(Runnable check) throws Exception {
        while (!containers.isStarted()) {
            deliveries.recovered();
            if (deliveries.awaitDrain(CHECK_INTERVAL)) {
                return;
            }
        }
        try {
            boolean isReplaced;
            do {
                isReplaced = runContainer(check);
            } while (isReplaced);
        } finally {
            retired.forEach(CompletableFuture::join);
            awaitUnlessClosing(() -> unsettled.stream().allMatch(LateAcknowledgements::areOver));
        }
    }

    /** Returns whether another container is to replace it. */
    private boolean runContainer(Runnable check) throws Exception {
        broker.checkPrefetch(listener);
        ReplicaContainer container;
        synchronized (broker) {
            container = new ReplicaContainer(
                    this, containers.freeNumber(), listener.prefetch().choose(), broker.queues());
            container.create(broker);
            if (!containers.add(container)) {
                return false;
            }
        }
        boolean isOutdated = false;
        try {
            container.start(broker);
            while (!isOutdated && !deliveries.awaitDrain(CHECK_INTERVAL) && !container.isToStop()) {
                if (!container.springs().isRunning()) {
                    followStop(container);
                    break;
                }
                broker.applyPauses(container.springs());
                check.run();
                broker.checkPrefetch(listener);
                isOutdated = container.prefetch() != listener.prefetch().choose()
                        || !container.queues().equals(broker.queues());
            }
            awaitUnlessClosing(() -> container.isToStop()
                    || !container.springs().isRunning()
                    || container.acknowledgements().prepareStop());
        } finally {
            retire(container, isOutdated);
        }
        return isOutdated;
    }

    /** At its own shutdown, the application waits for acknowledgements no more than it would without Swell. */
    private void awaitUnlessClosing(BooleanSupplier condition) {
        while (!containers.isClosing() && !condition.getAsBoolean()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
        }
    }

    /**
     * A returned message may lose one of its attempts, so a container returns only much work, which other replicas can then share. If it
     * is replaced, it does so only for a lower prefetch.
     */
    private void retire(ReplicaContainer container, boolean isReplaced) {
        boolean runsHeld = !containers.isClosing()
                && ((isReplaced && listener.prefetch().choose() >= container.prefetch())
                        || broker.mayLoseReturns()
                        || listener.prefetch().isLittle(container.prefetch()));
        int replaced = isReplaced ? 1 : 0;
        countReplaced(replaced);
        retired.removeIf(CompletableFuture::isDone);
        if (retired.isEmpty()) { // a container that still stops may run further jobs
            unsettled.removeIf(LateAcknowledgements::areOver);
        }
        unsettled.add(container.acknowledgements());
        retired.add(container.stop(runsHeld).thenRun(() -> {
            containers.remove(container);
            countReplaced(-replaced);
        }));
    }

    /**
     * The container has stopped without Swell. After an error a new one follows. If an error handler or the receiver of an event has
     * stopped it, the whole listener stops, as the plain one would.
     */
    private void followStop(ReplicaContainer container) throws InterruptedException {
        do {
            if (deliveries.awaitDrain(CHECK_INTERVAL) || container.isToStop()) {
                return;
            }
        } while (!container.springs().isRunning() && broker.isStopping(container.springs()));
        if (container.isAborted()) {
            throw new IllegalStateException("the listener's container has stopped; its log says why");
        }
        if (container.springs().isRunning()) {
            return;
        }
        broker.registered().stop(() -> {});
        while (!containers.isStarted() && !deliveries.awaitDrain(CHECK_INTERVAL)) {
            if (container.springs().isRunning()) { // the application has started it again
                broker.registered().start();
                Containers.finish(container.springs());
            }
        }
    }

    /** Runs a job of any of its containers, on that container's thread. */
    <M, T extends @Nullable Object> T run(List<M> messages, Function<M, Optional<Instant>> dueSince, Callable<T> job)
            throws Exception {
        takeSlot();
        try {
            int count = messages.size();
            long beganNanos = System.nanoTime();
            T result = deliveries.run(messages, dueSince, job);
            listener.prefetch().ended(count, System.nanoTime() - beganNanos); // a quick failure says nothing about jobs
            return result;
        } finally {
            freeSlot();
        }
    }

    /** One container keeps to its concurrency by itself, so its jobs need no lock. */
    private void takeSlot() throws InterruptedException {
        if (replacedContainers.get() == 0) {
            runningJobs.incrementAndGet();
            return;
        }
        synchronized (this) {
            while (replacedContainers.get() > 0 && runningJobs.get() >= deliveries.slots()) {
                wait();
            }
            runningJobs.incrementAndGet();
        }
    }

    private void freeSlot() {
        runningJobs.decrementAndGet();
        if (replacedContainers.get() > 0) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    private synchronized void countReplaced(int change) {
        replacedContainers.addAndGet(change);
        notifyAll();
    }
}
