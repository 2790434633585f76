package io.swell.node.servers;

import io.swell.replica.processors.CallWaits;
import io.swell.server.ServerRequest;
import io.swell.shared.measure.RouteTimes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request of a {@link CountedServer}. */
final class CountedRequest implements ServerRequest {

    /** A route whose requests may take this long without a thread is taken for a long poll. */
    private static final long SHORTEST_POLL_NANOS = 5_000_000_000L;

    /** Until one has been answered. Proxies seldom let a request wait longer. */
    private static final long LONGEST_POLL_NANOS = 120_000_000_000L;

    private enum State {
        OPEN,
        STREAM,
        ENDED
    }

    final Supplier<String> name;
    final long begunNanos;

    /** In its socket and in the server's queue, before it began. */
    final long queuedNanos;

    final CallWaits waits;

    private final CountedServer server;
    private final @Nullable ServerQueue queue;
    private final CompletableFuture<Boolean> turn = new CompletableFuture<>();
    private State state = State.OPEN;
    private volatile boolean hasLeftItsThread;
    private volatile boolean isOnPurpose;
    private volatile boolean isPacedByCaller;

    /** Since it began; 0 unless the adapter has told. */
    private volatile long respondedAfterNanos;

    /** When it left its thread or got its turn, whichever was later. */
    private volatile long idleSinceNanos;

    CountedRequest(
            CountedServer server,
            Supplier<String> name,
            @Nullable ServerQueue queue,
            long begunNanos,
            long queuedNanos) {
        this.queue = queue;
        this.server = server;
        this.name = name;
        this.begunNanos = begunNanos;

        this.waits = server.waits().beginRequest(queuedNanos, begunNanos);
        this.queuedNanos = waits.queuedNanos();
    }

    @Override
    public CompletionStage<Boolean> turn() {
        return turn;
    }

    @Override
    public boolean awaitTurn(int threads) {
        return turn.isDone() ? turn.join() : server.awaitTurn(this, threads);
    }

    boolean hasHadItsTurn() {
        return turn.getNow(false);
    }

    void admit(long afterNanos) {
        if (afterNanos > 0) {
            waits.waitedForSlot(afterNanos);
            idleSinceNanos = begunNanos + afterNanos;
        }
        turn.complete(true);
    }

    /** Ends its wait for a turn, unless that has just come. */
    void giveUp() {
        if (turn.complete(false)) {
            ended(null);
        }
    }

    synchronized void refuse() {
        state = State.ENDED;
        turn.complete(false);
    }

    synchronized void beginAsStream() {
        state = State.STREAM;
        turn.complete(true);
    }

    @Override
    public synchronized void enter() {
        if (state == State.OPEN) {
            server.measureThisThread();
            long nowNanos = System.nanoTime();
            if (hasLeftItsThread && queue != null && nowNanos - idleSinceNanos > ServerQueue.NOTABLE_NANOS) {
                // gRPC queues a call again for its message.
                waits.waitedForSlot(Math.min(nowNanos - idleSinceNanos, queue.waitAt(nowNanos)));
            }
            waits.enter(nowNanos);
        }
    }

    @Override
    public synchronized void leave() {
        long nowNanos = System.nanoTime();
        if (leaveThisThread(nowNanos) && state == State.OPEN) {
            idleSinceNanos = nowNanos;
            hasLeftItsThread = true;
            server.sampler().expectOtherThreads();
        }
    }

    /** No wait for a CPU is estimated for its time without a thread, which may be that of a long poll. */
    private boolean leaveThisThread(long nowNanos) {
        return waits.leave(true, nowNanos);
    }

    @Override
    public void responded() {
        respondedAfterNanos = System.nanoTime() - begunNanos;
    }

    /** When its caller got the response. */
    long respondedNanos(long endedNanos) {
        return respondedAfterNanos == 0 ? endedNanos : begunNanos + respondedAfterNanos;
    }

    @Override
    public void waitsOnPurpose() {
        isOnPurpose = true;
    }

    @Override
    public void pacedByCaller() {
        isPacedByCaller = true;
    }

    boolean isPacedByCaller() {
        return isPacedByCaller;
    }

    boolean isOnPurpose() {
        return isOnPurpose;
    }

    /** Whether it is declared to wait, or has no thread and may well take this long. */
    boolean mayWait(RouteTimes times, long nowNanos) {
        if (isOnPurpose || !hasLeftItsThread || !waits.hasNoThread()) {
            return isOnPurpose;
        }
        long usual;
        try {
            usual = times.longestUsualNanos(name.get());
        } catch (RuntimeException _) {
            return false; // an adapter may know the name only at the end
        }
        long age = nowNanos - begunNanos;
        return usual == 0 ? age < LONGEST_POLL_NANOS : usual >= SHORTEST_POLL_NANOS && age < 2 * usual;
    }

    @Override
    public void waitedForConnection(long nanos) {
        waits.waitedForConnection(nanos);
    }

    @Override
    public void streams() {
        waitsOnPurpose(); // for its first element
        change(State.STREAM, null);
    }

    @Override
    public void ended(@Nullable String failure) {
        change(State.ENDED, failure);
    }

    private void change(State next, @Nullable String failure) {
        State before;
        long nowNanos = System.nanoTime();
        synchronized (this) {
            leaveThisThread(nowNanos);
            before = state;
            if (before == State.ENDED || before == next) {
                return;
            }
            state = next;
            if (next == State.STREAM) {
                server.requests().beginStream(this); // under this lock, or its end could come first
            }
        }
        if (before == State.OPEN) {
            if (hasLeftItsThread) {
                waits.waitedForConnection(server.sampler().takeWaitOfOtherThread());
            }
            server.answered(this, turn.getNow(true) ? failure : "no turn within request-timeout", nowNanos);
        } else {
            server.requests().endStream(this);
        }
    }
}
