package io.swell.replica.context;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallOrigin;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a replica's calls whose request is not known: those through its routers, and those of other threads, later turns and child
 * actors. They count as edges. In an actor, the requests that await their reply stand in for the unknown one.
 */
public final class ReplicaOrigin extends CallOrigin {

    private record Wait(long nanos, long endedNanos) {}

    private final DeploymentId deployment;
    private final CallGraph graph;
    private final AtomicInteger asks = new AtomicInteger();
    private volatile boolean isOfActor;
    private volatile CallChain latestChain = CallChain.NONE;
    private volatile @Nullable Wait latestWait;

    public ReplicaOrigin(DeploymentId deployment, CallGraph graph) {
        this.deployment = deployment;
        this.graph = graph;
    }

    public void hostActor() {
        isOfActor = true;
    }

    /** The actor has got a request that keeps its slot until the reply. */
    public void askBegins(CallChain chain) {
        asks.incrementAndGet();
        if (!chain.callers().isEmpty()) {
            latestChain = chain;
        }
    }

    public void askEnds() {
        asks.decrementAndGet();
    }

    /** The wait of the latest call, if that has ended since then. A reply can overtake the end of its own call, so a neighbour's must do. */
    public long waitSince(long nanos) {
        Wait wait = latestWait;
        return wait == null || wait.endedNanos() - nanos < 0 ? 0 : wait.nanos();
    }

    @Override
    public DeploymentId caller() {
        return deployment;
    }

    @Override
    public boolean awaitsCalls() {
        return !isOfActor || asks.get() > 0;
    }

    /** It has one round of a cycle at most. Each call would otherwise lengthen the chain of the next. */
    @Override
    public CallChain chainTo(DeploymentId called) {
        String own = deployment.name();
        return isOfActor
                ? graph.add(latestChain.since(own).through(own), called.name(), System.nanoTime())
                : CallChain.NONE;
    }

    @Override
    public void callHasWaited(long beganNanos, long waitedNanos, long nowNanos) {
        latestWait = new Wait(waitedNanos, nowNanos);
    }
}
