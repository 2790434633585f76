package io.swell.replica.serving;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Detects a handler that blocks its replica's thread, so that the user can be warned. Finds out whether a handler limits its replica
 * by blocking the replica's thread: one call after the other blocked it, for {@link #ENOUGH} in total, and requests waited in the
 * mailbox all the time. A few calls that are slow because of class loading, garbage collection or a busy machine do not count.
 *
 * <p>To see whether requests wait, the replica sends itself a marker after each long call. If no request arrived before
 * the marker, none waited. Short calls cost one comparison. One thread only.
 */
public final class BlockingCalls {

    /** Moving the work of shorter calls to another thread gains little. */
    static final Duration SHORTEST = Duration.ofMillis(1);

    /** Time that the calls must have taken together: code that has just been loaded may need seconds to become fast. */
    public static final Duration ENOUGH = Duration.ofSeconds(5);

    /** A single call may take minutes, for instance the first one, which loads a model. */
    public static final int FEWEST = 3;

    private static final long SHORTEST_NANOS = SHORTEST.toNanos();

    private final Runnable sendMarker;
    private final Consumer<Duration> limited;
    private long begunNanos;
    private int calls;
    private long blockedNanos;
    private int markersUnderWay;
    private boolean isDone;

    /**
     * Starts without calls.
     *
     * @param slots requests that the replica may work on at a time; with one, blocking costs nothing
     * @param sendMarker leads to {@link #markerArrived} once all messages are processed that have arrived by now
     * @param limited receives the mean duration of the calls, once
     */
    BlockingCalls(int slots, Runnable sendMarker, Consumer<Duration> limited) {
        this.sendMarker = sendMarker;
        this.limited = limited;
        this.isDone = slots == 1;
    }

    /** The handler is called. A second call of this method corrects the time of the first. */
    void begins(long nowNanos) {
        begunNanos = nowNanos;
    }

    void returned(long nowNanos) {
        long tookNanos = nowNanos - begunNanos;
        if (tookNanos < SHORTEST_NANOS) {
            calls = 0;
        } else if (!isDone) {
            count(tookNanos);
        }
    }

    private void count(long tookNanos) {
        blockedNanos = calls == 0 ? tookNanos : blockedNanos + tookNanos;
        calls++;
        if (calls >= FEWEST && blockedNanos >= ENOUGH.toNanos()) {
            isDone = true;
            limited.accept(Duration.ofNanos(blockedNanos / calls));
        } else {
            markersUnderWay++;
            sendMarker.run();
        }
    }

    void markerArrived() {
        markersUnderWay--;
        if (markersUnderWay == 0) { // otherwise another long call has come before this marker
            calls = 0;
        }
    }
}
