package io.swell.handle.calls;

import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.shared.trace.Baggage;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.EndCallbacks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the interceptors of one call, and keeps the baggage and callbacks that they add. */
public final class InterceptedCall implements OutgoingCall {

    private final DeploymentId deployment;
    private final EndCallbacks callbacks = new EndCallbacks();
    private volatile CallContext context;
    private volatile boolean isClosed;
    private @Nullable RuntimeException refusal;

    private InterceptedCall(DeploymentId deployment, CallContext context) {
        this.deployment = deployment;
        this.context = context;
    }

    public static InterceptedCall run(
            List<CallInterceptor> interceptors, DeploymentId deployment, CallContext context) {
        InterceptedCall call = new InterceptedCall(deployment, context);
        try {
            interceptors.forEach(interceptor -> interceptor.intercept(call));
        } catch (RuntimeException e) {
            call.refusal = e;
            call.end(e);
        }
        call.isClosed = true;
        return call;
    }

    public Optional<RuntimeException> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** Sends the call, unless an interceptor has refused it. One that opens a stream ends with that. */
    public <T> CompletableFuture<T> send(Function<CallContext, CompletableFuture<T>> sender) {
        if (refusal != null) {
            return CompletableFuture.failedFuture(refusal);
        }
        CompletableFuture<T> call = sender.apply(context);
        if (call instanceof Answer<T> answer) {
            answer.belongsTo(this);
        }
        var _ = call.whenComplete((response, failure) -> {
            if (!(response instanceof StreamCall.Opened)) {
                end(failure);
            }
        });
        return call;
    }

    void end(@Nullable Throwable failure) {
        callbacks.end(failure);
    }

    public void endStream(boolean isComplete) {
        end(isComplete ? null : new CancellationException("the stream was cancelled"));
    }

    @Override
    public String deployment() {
        return deployment.name();
    }

    @Override
    public String method() {
        return context.method();
    }

    @Override
    public String requestId() {
        return context.requestId();
    }

    @Override
    public Map<String, String> baggage() {
        return context.baggage();
    }

    @Override
    public void putBaggage(String key, String value) {
        change(Baggage.with(baggage(), key, value));
    }

    @Override
    public void removeBaggage(String key) {
        change(Baggage.without(baggage(), key));
    }

    private void change(Map<String, String> baggage) {
        if (isClosed) {
            throw new IllegalStateException("the baggage cannot change after the interceptors have run");
        }
        context = context.withBaggage(baggage);
    }

    @Override
    public void onEnd(Consumer<@Nullable Throwable> callback) {
        callbacks.add(callback);
    }
}
