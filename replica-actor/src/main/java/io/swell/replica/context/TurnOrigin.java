package io.swell.replica.context;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallOrigin;
import java.util.concurrent.Future;

/**
 * The origin of the calls that an actor makes while it receives a request's message. They have their place in the request's chain, but are
 * neither cancelled nor cut short with it: an actor may rely on their end, unless it says otherwise with {@code within}.
 */
public final class TurnOrigin extends CallOrigin {

    private final CallOrigin request;
    private final Future<?> reply;

    public TurnOrigin(CallOrigin request, Future<?> reply) {
        this.request = request;
        this.reply = reply;
    }

    @Override
    public DeploymentId caller() {
        return request.caller();
    }

    @Override
    public boolean awaitsCalls() {
        return !reply.isDone();
    }

    @Override
    public CallChain chainTo(DeploymentId called) {
        return request.chainTo(called).callersOnly();
    }

    @Override
    public void callHasWaited(long beganNanos, long waitedNanos, long nowNanos) {
        request.callHasWaited(beganNanos, waitedNanos, nowNanos);
    }
}
