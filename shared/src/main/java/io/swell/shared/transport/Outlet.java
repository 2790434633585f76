package io.swell.shared.transport;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies back-pressure to the messages for one other process, in front of one of Artery's outbound queues. Artery drops what such a
 * queue cannot hold, so only as much is put in as has room beside the messages of others, and the rest waits here.
 *
 * <p>A mark is sent behind each quarter of the limit. The other process answers it, which confirms that everything
 * before it has left the queue.
 *
 * <p>Used by many threads.
 */
final class Outlet {

    /** Sends a mark behind all messages so far, and calls {@link #confirmed} when it is answered. */
    @FunctionalInterface
    interface Marker {
        void send(Outlet outlet);
    }

    /** What may be in the queue. The last message may exceed the bytes. */
    record Limits(int messages, long bytes) {}

    private record Sent(Outlet outlet, long number) implements Passage {
        @Override
        public boolean withdraw() {
            return false;
        }

        @Override
        public boolean isOver() {
            return outlet.hasPassed(number);
        }
    }

    private static final int MARKS_PER_LIMIT = 4;

    private record Mark(long messages, long bytes) {}

    /** What runs once the message with this number has passed. */
    private record Receipt(long number, Runnable whenPassed) {}

    private final Limits limits;
    private final Marker marker;
    private final AtomicLong waitingBytes;
    private final Set<Unsent> waiting = new LinkedHashSet<>();
    private final Deque<Mark> marks = new ArrayDeque<>();
    private final Deque<Receipt> receipts = new ArrayDeque<>();
    private Mark sent = new Mark(0, 0);
    private Mark marked = sent;
    private Mark confirmed = sent;
    private boolean closed;
    private volatile boolean hasRoom = true;

    /** @param waitingBytes of all outlets of the process together */
    Outlet(Limits limits, Marker marker, AtomicLong waitingBytes) {
        this.limits = limits;
        this.marker = marker;
        this.waitingBytes = waitingBytes;
    }

    /** Whether a message would be sent at once. */
    boolean hasRoom() {
        return hasRoom;
    }

    /** Sends a message now and returns null, or returns it if it has to wait. */
    synchronized @Nullable Unsent send(int bytes, Runnable message, Runnable whenSent) {
        if (hasRoom || closed) {
            put(bytes, message);
            return null;
        }
        Unsent unsent = new Unsent(this, bytes, message, whenSent);
        waiting.add(unsent);
        waitingBytes.addAndGet(bytes);
        return unsent;
    }

    /** Sends a message only if it need not wait, and returns whether it did. */
    synchronized boolean trySend(int bytes, Runnable message) {
        return (hasRoom || closed) && send(bytes, message, () -> {}) == null;
    }

    /** Sends a message now or later, with a mark behind it. The action runs when that is answered, or the other process is gone. */
    synchronized void sendWithReceipt(int bytes, Runnable message, Runnable whenPassed) {
        Runnable whenSent = () -> {
            if (hasPassed(sent.messages())) {
                whenPassed.run();
            } else {
                receipts.add(new Receipt(sent.messages(), whenPassed));
            }
        };
        if (send(bytes, message, whenSent) == null) {
            whenSent.run();
        }
    }

    /** Sends a message now or later, for a sender that follows it. */
    synchronized Passage follow(int bytes, Runnable message) {
        Unsent unsent = send(bytes, message, () -> {});
        return unsent == null ? new Sent(this, sent.messages()) : unsent;
    }

    /** Whether the message with this number has left the connection. Sends a mark behind it if there is none. */
    synchronized boolean hasPassed(long number) {
        if (!closed && marked.messages() < number) {
            mark();
        }
        return closed || confirmed.messages() >= number;
    }

    /** Whether the message still waited; it is not sent then. */
    synchronized boolean withdraw(Unsent message) {
        boolean waited = waiting.remove(message);
        if (waited) {
            waitingBytes.addAndGet(-message.bytes());
        }
        return waited;
    }

    /** All messages before the mark have left the queue. */
    synchronized void confirmed(long mark) {
        while (!marks.isEmpty() && marks.peek().messages() <= mark) {
            confirmed = marks.remove();
        }
        sendWaiting();
    }

    /** The number of the last message that was sent, which a mark behind it carries. */
    synchronized long sent() {
        return sent.messages();
    }

    /** Whether neither this mark nor a later one has been answered, and no later one will be. */
    synchronized boolean awaits(long mark) {
        return !closed && confirmed.messages() < mark && marked.messages() <= mark;
    }

    /** The other process is gone: nothing waits for it any more. */
    synchronized void close() {
        closed = true;
        sendWaiting();
    }

    private void sendWaiting() {
        hasRoom = isWithinLimits();
        while (!waiting.isEmpty() && (hasRoom || closed)) {
            Unsent next = waiting.iterator().next();
            withdraw(next);
            put(next.bytes(), next.message());
            next.sentAs(sent.messages());
            next.whenSent().run();
        }
        while (!receipts.isEmpty() && (closed || receipts.peek().number() <= confirmed.messages())) {
            receipts.remove().whenPassed().run();
        }
    }

    private void put(int bytes, Runnable message) {
        message.run();
        sent = new Mark(sent.messages() + 1, sent.bytes() + bytes);
        hasRoom = isWithinLimits();
        boolean isMarkDue = (sent.messages() - marked.messages()) * MARKS_PER_LIMIT >= limits.messages()
                || (sent.bytes() - marked.bytes()) * MARKS_PER_LIMIT >= limits.bytes();
        if (isMarkDue && !closed) {
            mark();
        }
    }

    private void mark() {
        marked = sent;
        marks.add(sent);
        marker.send(this);
    }

    private boolean isWithinLimits() {
        return sent.messages() - confirmed.messages() < limits.messages()
                && sent.bytes() - confirmed.bytes() < limits.bytes();
    }
}
