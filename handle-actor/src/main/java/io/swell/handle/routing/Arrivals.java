package io.swell.handle.routing;

import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.trace.CallOrigin;
import io.swell.shared.trace.NestedCall;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages on their way from routers to the {@link MessageBacklog} of their handle. A router only adds to it, and so never waits for
 * the handle's lock. The handle's actor moves them into the backlog, and so does a local actor that looks for its next message. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class Arrivals {

    /** Messages that have arrived together. */
    public static final class Batch {
        public final List<RoutedMessage> messages;

        /** Null unless a replica sends them. */
        public final @Nullable NestedCall nested;

        private final long arrivedNanos;
        private boolean isOpen;
        private boolean isHeld;

        private Batch(List<RoutedMessage> messages, @Nullable NestedCall nested, long arrivedNanos) {
            this.messages = messages;
            this.nested = nested;
            this.arrivedNanos = arrivedNanos;
        }

        /** No later than the time that its taker has read. */
        public long arrivedBy(long now) {
            return now - Math.max(0, now - arrivedNanos);
        }
    }

    /** What a router must do after it has added a message. */
    public enum Added {
        DONE,
        WAKE_HANDLE,
        /** The handle has stopped, and the message was not added. */
        TOO_LATE
    }

    private static final int MOST_IN_BATCH = 1_024;

    /** Arrivals within this time share their time. A wait below it is not worth a turn of the handle. */
    private static final long SHORT_NANOS = 1_000_000;

    /** With more, the handle must apply the limit of memory. */
    private static final int MOST_UNSEEN = 2_048;

    private final Deque<Batch> batches = new ArrayDeque<>(2);

    /** Of the seats whose actors take quick messages, those that wait for one. The longest rest comes first. */
    private final Deque<ActorSeat> resting = new ArrayDeque<>(2);

    private int quickSeats;
    private volatile long turnNanos;

    /** The number of the deployment's replicas. If each one takes quick messages itself, waking the handle would speed up none. */
    private volatile int replicas;

    private int size;
    private boolean hasWokenHandle;
    private boolean isClosed;

    /**
     * For a router.
     *
     * @param owner the replica that the router is part of; null for none
     * @param nest makes that replica's call
     */
    public Added add(RoutedMessage message, @Nullable CallOrigin owner, Supplier<@Nullable NestedCall> nest, long now) {
        ActorSeat woken;
        synchronized (this) {
            if (isClosed) {
                return Added.TOO_LATE;
            }
            Batch last = batches.peekLast();
            if (last == null || !takes(last, owner, now)) {
                last = new Batch(new ArrayList<>(), nest.get(), now);
                last.isOpen = true;
                batches.add(last);
            }
            last.messages.add(message);
            size++;
            woken = resting.poll();
            if (woken == null) {
                // The tick of a busy seat is planned, and finds the message if its actor blocks.
                boolean isSoonTaken = quickSeats >= replicas || size * turnNanos <= quickSeats * SHORT_NANOS;
                return quickSeats > 0 && size <= MOST_UNSEEN && isSoonTaken ? Added.DONE : wakeHandle();
            }
            woken.isResting = false;
        }
        woken.wake();
        return Added.DONE;
    }

    private static boolean takes(Batch batch, @Nullable CallOrigin owner, long now) {
        return batch.isOpen
                && batch.messages.size() < MOST_IN_BATCH
                && now - batch.arrivedNanos < SHORT_NANOS
                && (owner == null || batch.nested == null || batch.nested.isAwaited() == owner.awaitsCalls());
    }

    /** For messages that have waited on another node. */
    public synchronized Added addAll(List<RoutedMessage> messages, long arrivedNanos) {
        if (isClosed) {
            return Added.TOO_LATE;
        }
        batches.add(new Batch(messages, null, arrivedNanos));
        size += messages.size();
        return wakeHandle();
    }

    private Added wakeHandle() {
        boolean hadWoken = hasWokenHandle;
        hasWokenHandle = true;
        return hadWoken ? Added.DONE : Added.WAKE_HANDLE;
    }

    /** Later messages wait until the result has run. */
    public synchronized Runnable hold() {
        Batch barrier = new Batch(List.of(), null, 0);
        barrier.isHeld = true;
        batches.add(barrier);
        return () -> {
            synchronized (this) {
                batches.remove(barrier);
            }
        };
    }

    /** The oldest; null for none. After that, the next message that no actor is about to take wakes the handle. */
    public synchronized @Nullable Batch poll() {
        if (isEmpty()) {
            hasWokenHandle = false;
            return null;
        }
        Batch first = batches.remove();
        size -= first.messages.size();
        return first;
    }

    private boolean isEmpty() {
        return batches.isEmpty() || batches.getFirst().isHeld;
    }

    /** As {@link #poll}. After null, the next message wakes this seat's actor. */
    synchronized @Nullable Batch pollOrRest(ActorSeat seat) {
        Batch first = poll();
        if (first == null) {
            setQuick(seat, true);
            if (!seat.isResting) {
                seat.isResting = true;
                resting.add(seat);
            }
        }
        return first;
    }

    /** Sets whether routers may rely on the seat's actor to come for their messages. In either case it does not rest. */
    synchronized void setBusy(ActorSeat seat, boolean isQuick) {
        setQuick(seat, isQuick);
        if (seat.isResting) {
            seat.isResting = false;
            resting.remove(seat);
        }
    }

    private void setQuick(ActorSeat seat, boolean isQuick) {
        if (seat.isQuick != isQuick) {
            seat.isQuick = isQuick;
            quickSeats += isQuick ? 1 : -1;
        }
    }

    /** Whether no message waits here, and each actor that takes quick ones waits for one. */
    synchronized boolean isAtRest() {
        return batches.isEmpty() && quickSeats > 0 && resting.size() == quickSeats;
    }

    void setReplicas(int count) {
        replicas = count;
    }

    void setTurnNanos(long ofQuickMessages) {
        turnNanos = ofQuickMessages;
    }

    /** The handle has stopped. Returns the messages that it has not taken. */
    public synchronized List<RoutedMessage> close() {
        isClosed = true;
        List<RoutedMessage> rest =
                batches.stream().flatMap(it -> it.messages.stream()).toList();
        batches.clear();
        return rest;
    }
}
