package io.swell.server;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the requests of a server that runs in this JVM, so that Swell can size its pool, and removes no node that still serves. An
 * adapter reports each request; the starter for Spring Boot and {@code swell-grpc} have such adapters. Thread-safe.
 */
public interface ServerLoad {

    /**
     * The state of a pool of threads or connections at an instant.
     *
     * @param size the most that it can have
     * @param busy those in use
     * @param waiting tasks or threads that wait for one
     */
    record Usage(int size, int busy, int waiting) {}

    /**
     * A request has arrived. Leave out probes of health.
     *
     * @param name what the live page calls it, such as {@code GET /books/{id}}; read at its end and while it has no thread, and must
     *     hold no secret. Requests of one name are expected to take about as long as before
     * @param executor the one whose queue the request has just left; null if there is none. Swell reads a {@link ThreadPoolExecutor},
     *     and times empty tasks in an event loop, a {@code ForkJoinPool} and an executor of virtual threads. Others need {@link #watchThreads}
     */
    ServerRequest begin(Supplier<String> name, @Nullable Executor executor);

    /**
     * The same for a request that was received earlier: by the kernel, or by another task of the executor, as with HTTP/2.
     *
     * @param readNanos when that was, by {@link System#nanoTime}
     */
    default ServerRequest begin(Supplier<String> name, Executor executor, long readNanos) {
        return begin(name, executor);
    }

    /**
     * Wraps an executor so that its queue is counted exactly. That suits virtual threads, which do not start in order. Let the server use
     * the result, and pass it to {@link #begin}.
     */
    default Executor counting(Executor executor) {
        return executor;
    }

    /** A stream has opened that was never a request, such as a bidirectional call. Only {@link ServerRequest#ended} matters for it. */
    ServerRequest beginStream();

    /**
     * Says how full an executor is. Not needed for a {@link ThreadPoolExecutor}.
     *
     * @param usage called 20 times a second, and must not block
     */
    void watchThreads(Executor executor, Supplier<Usage> usage);

    /**
     * The same for an executor that also runs other tasks than one for each request.
     *
     * @param completed the number of all tasks that it has finished
     */
    default void watchThreads(Executor executor, Supplier<Usage> usage, LongSupplier completed) {
        watchThreads(executor, usage);
    }

    /**
     * Adds an executor to which requests hand tasks, so that waits in its queue count.
     *
     * @return to be called on each thread that submits a task
     */
    default Runnable watchTasks(ThreadPoolExecutor executor) {
        return () -> {};
    }

    /**
     * Adds a pool of connections that belongs to this JVM alone.
     *
     * @param usage called 20 times a second, and must not block
     * @return to be called on each thread that has asked for a connection, with the nanoseconds that it waited
     */
    LongConsumer watchConnections(Supplier<Usage> usage);

    /** Whether this node is about to be removed. The server should then close each connection after its next response. */
    boolean isDraining();

    /**
     * Puts the JVMs of a pool with the provider {@code processes} behind one port. Each of them calls this once its server listens on a
     * free port of the loopback address. The JVM that the user has started then forwards each connection to the ready JVM that has the fewest.
     *
     * @throws java.io.UncheckedIOException if the shared port is taken
     */
    void sharePort(InetSocketAddress shared, int ownPort);
}
