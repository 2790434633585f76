package io.swell.replica.running;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.Tracing;
import java.util.function.LongSupplier;

/** A request that user code has not answered yet, or whose response still streams. */
final class ActiveRequest extends WorkContext {

    private static final Tracing TRACING = Tracing.ofProcess();

    private final Execute execute;
    private final CallGraph graph;
    private final LongSupplier nanoTime;

    /** @param arrivedNanos when it reached the replica's mailbox */
    ActiveRequest(Execute execute, ReplicaId replica, CallGraph graph, LongSupplier nanoTime, long arrivedNanos) {
        super(replica, TRACING.run(replica, execute.context()), nanoTime, arrivedNanos, execute.remaining());
        this.execute = execute;
        this.graph = graph;
        this.nanoTime = nanoTime;
    }

    Execute execute() {
        return execute;
    }

    void runWithin(Runnable code) {
        within(() -> {
            code.run();
            return this;
        });
    }

    @Override
    public CallChain chainTo(DeploymentId called) {
        return graph.add(execute.chain().through(replica().deployment().name()), called.name(), nanoTime.getAsLong());
    }
}
