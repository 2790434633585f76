package io.swell.node.servers;

import io.swell.replica.processors.CallWaits;
import io.swell.server.ServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request of a {@link CountedServer}. */
final class CountedRequest implements ServerRequest {

    private enum State {
        OPEN,
        STREAM,
        ENDED
    }

    final Supplier<String> name;
    final long begunNanos;

    /** In the server's queue, before it began. */
    final long queuedNanos;

    final CallWaits waits;

    private final CountedServer server;
    private final CompletableFuture<Boolean> turn = new CompletableFuture<>();
    private State state = State.OPEN;
    private boolean hasLeftItsThread;

    CountedRequest(CountedServer server, Supplier<String> name, long begunNanos, long queuedNanos) {
        this.server = server;
        this.name = name;
        this.begunNanos = begunNanos;
        this.queuedNanos = queuedNanos;
        this.waits = server.waits().begin(begunNanos - queuedNanos, begunNanos);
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
            waits.enter(System.nanoTime());
        }
    }

    @Override
    public synchronized void leave() {
        if (leaveThisThread(System.nanoTime()) && state == State.OPEN) {
            hasLeftItsThread = true;
            server.sampler().expectOtherThreads();
        }
    }

    /** No wait for a CPU is estimated for its time without a thread, which may be that of a long poll. */
    private boolean leaveThisThread(long nowNanos) {
        return waits.leave(true, nowNanos);
    }

    @Override
    public void streams() {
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
