package io.swell.shared.trace;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.EdgeMeter;

/** A call from one deployment to another. Its handle tells it of its beginning and its end, and it tells its edge and its origin. */
public final class NestedCall {

    private final CallOrigin origin;
    private final EdgeMeter meter;
    private final EdgeMeter.Edge edge;
    private final boolean isAwaited;

    public NestedCall(CallOrigin origin, DeploymentId callee, boolean isDetached, EdgeMeter meter) {
        this.origin = origin;
        this.meter = meter;
        this.edge = new EdgeMeter.Edge(origin.caller(), callee);
        this.isAwaited = !isDetached && origin.awaitsCalls();
    }

    public CallChain chain() {
        return isAwaited ? origin.chainTo(edge.callee()) : CallChain.NONE;
    }

    public boolean isAwaited() {
        return isAwaited;
    }

    /** It stands for so many equal calls. */
    public void began(long nowNanos, int calls) {
        meter.began(edge, isAwaited, nowNanos, calls);
    }

    public void ended(long beganNanos, long waitedNanos, long nowNanos, int calls) {
        if (isAwaited) {
            meter.ended(edge, waitedNanos, nowNanos, calls);
            origin.callHasWaited(beganNanos, waitedNanos, nowNanos);
        }
    }
}
