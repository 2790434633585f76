package io.swell.node.servers;

import io.swell.server.ServerRequest;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request of a {@link CountedServer}. It adds up its waits: in the server's queue, for its turn, for connections and for a CPU. */
final class CountedRequest implements ServerRequest {

    private enum State {
        OPEN,
        STREAM,
        ENDED
    }

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final ThreadLocal<@Nullable CountedRequest> CURRENT = new ThreadLocal<>();

    final Supplier<String> name;
    final long begunNanos;

    /** In the server's queue, before it began. */
    final long queuedNanos;

    private final CountedServer server;
    private final CompletableFuture<Boolean> turn = new CompletableFuture<>();
    private State state = State.OPEN;
    private long waitedNanos;
    private boolean hasLeftItsThread;
    private long enteredNanos;
    private long waitedAtEntry;
    private long cpuAtEntry;

    CountedRequest(CountedServer server, Supplier<String> name, long begunNanos, long queuedNanos) {
        this.server = server;
        this.name = name;
        this.begunNanos = begunNanos;
        this.queuedNanos = queuedNanos;
    }

    /** The request that this thread works on. */
    static @Nullable CountedRequest current() {
        return CURRENT.get();
    }

    @Override
    public CompletionStage<Boolean> turn() {
        return turn;
    }

    void admit(long afterNanos) {
        waited(afterNanos);
        turn.complete(true);
    }

    synchronized void refuse() {
        state = State.ENDED;
        turn.complete(false);
    }

    synchronized void beginAsStream() {
        state = State.STREAM;
        turn.complete(true);
    }

    synchronized void waited(long nanos) {
        waitedNanos += nanos;
    }

    @Override
    public synchronized void enter() {
        if (state == State.OPEN && server.measureThisThread()) {
            CURRENT.set(this);
            enteredNanos = System.nanoTime();
            waitedAtEntry = waitedNanos;
            cpuAtEntry = server.hasSlowRequests(enteredNanos) ? threadCpuNanos() : -1;
        }
    }

    /** Negative for a virtual thread. */
    private static long threadCpuNanos() {
        return THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : -1;
    }

    @Override
    public synchronized void leave() {
        if (leaveThisThread() && state == State.OPEN) {
            hasLeftItsThread = true;
            server.requestsLeaveThreads();
        }
    }

    /** Linux tells the wait for a CPU only by thread, and slowly. So it is divided among the requests by their CPU time. */
    private boolean leaveThisThread() {
        if (CURRENT.get() != this) {
            return false;
        }
        CURRENT.set(null);
        long spent = System.nanoTime() - enteredNanos - (waitedNanos - waitedAtEntry);
        if (cpuAtEntry >= 0 && spent > 1_000_000) { // saves a system call where no wait could matter
            long cpu = threadCpuNanos() - cpuAtEntry;
            waitedNanos += Math.max(0, Math.min(spent - cpu, (long) (cpu * server.waitPerCpuTime())));
        }
        return true;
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
        long waited;
        synchronized (this) {
            leaveThisThread();
            before = state;
            if (before == State.ENDED || before == next) {
                return;
            }
            state = next;
            waited = turn.isDone() ? waitedNanos : Long.MAX_VALUE;
            if (next == State.STREAM) {
                server.requests().beginStream(this); // under this lock, or its end could come first
            }
        }
        if (before == State.OPEN) {
            server.answered(this, waited, hasLeftItsThread, failure);
        } else {
            server.requests().endStream(this);
        }
    }
}
