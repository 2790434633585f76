package io.swell.simulator;

import io.swell.shared.measure.PoolUse;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One simulated node of a server. The load balancer gives it a request however full it is, and that request waits here for a thread. So a
 * new node takes none of the requests that wait elsewhere.
 */
public final class ServingNode {

    /** Counts requests, as a filter in the server does. */
    public interface Filter {

        /** A request has left the server's queue. */
        default void begin(int request, double now) {}

        /** A request has ended. It has {@code waited} so many seconds for a thread, a CPU or one of the node's connections. */
        default void end(int request, double waited, boolean hasFailed, double now) {}
    }

    /** The requests without a thread, oldest first. */
    final ArrayDeque<Integer> queue = new ArrayDeque<>();

    Filter filter = new Filter() {};
    int running;
    boolean isDraining;

    private final int replica;
    private final int threads;
    private final Cores.Tenant cores;

    /** Null without a connection pool. */
    private final Backend.@Nullable Places connections;

    ServingNode(int replica, int threads, Cores.Tenant cores, Backend.@Nullable Places connections) {
        this.replica = replica;
        this.threads = threads;
        this.cores = cores;
        this.connections = connections;
    }

    /** Its number in its {@link SimulatedPool}. */
    public int replica() {
        return replica;
    }

    public boolean isDrained() {
        return isDraining && running == 0 && queue.isEmpty();
    }

    public PoolUse threads() {
        return new PoolUse(threads, running, queue.size());
    }

    public List<PoolUse> connectionPools(double now) {
        return connections == null ? List.of() : List.of(connections.use(now));
    }

    public double processors() {
        return cores.node().count();
    }

    /** What its requests have used since the last call. */
    public Cores.Use takeUse(double now) {
        return cores.take(now);
    }
}
