package io.swell.service.client;

import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.RequestFailure;
import io.swell.handle.calls.StreamFormat;
import io.swell.service.returns.ReturnAdapter;
import io.swell.service.running.MethodFormat;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import java.io.NotSerializableException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One call of a client's method. It turns responses into what the replica's method has returned or thrown. */
record ClientCall(
        DeploymentHandle<Object, Object> handle, MethodFormat method, CallOptions options, ServiceCall request)
        implements ReturnAdapter.Calling, StreamFormat.Content<Object> {

    @Override
    public @Nullable Object await() throws Throwable {
        Object response = responseTo(send());
        try {
            return result(response, null);
        } catch (Throwable e) {
            throw thrownHere(e);
        }
    }

    @Override
    public CompletableFuture<@Nullable Object> start() {
        return later(send());
    }

    @Override
    public Supplier<CompletableFuture<@Nullable Object>> onDemand() {
        Supplier<CompletableFuture<Object>> calls = handle.prepare(options, request);
        return () -> later(calls.get());
    }

    @Override
    public Flow.Publisher<Object> publisher() {
        return handle.stream(options, request, this);
    }

    @Override
    public Flow.Publisher<Object> awaitStream() throws Throwable {
        CompletableFuture<Object> call = send();
        Object response = responseTo(call);
        if (response instanceof StreamCall.Opened) {
            return subscriber -> handle.read(call, this, subscriber);
        }
        throw thrownHere(error(response, null));
    }

    private CompletableFuture<Object> send() {
        return handle.call(options, request).toCompletableFuture();
    }

    private Object responseTo(CompletableFuture<Object> call) throws Throwable {
        try {
            return call.get();
        } catch (ExecutionException e) {
            throw thrownHere(error(null, e.getCause()));
        } catch (InterruptedException e) {
            handle.discard(call);
            if (method.method().exceptions().contains(InterruptedException.class)) {
                throw e;
            }
            Thread.currentThread().interrupt();
            throw thrownHere(new RequestFailure(new RequestOutcome.Cancelled(handle.deployment(), true)));
        }
    }

    /** Adds the stack trace of the waiting thread. */
    private static Throwable thrownHere(Throwable thrown) {
        if (thrown instanceof RequestFailure failure) {
            return failure.thrownHere();
        }
        thrown.setStackTrace(Stream.of(thrown.getStackTrace(), new Throwable().getStackTrace())
                .flatMap(Arrays::stream)
                .toArray(StackTraceElement[]::new));
        return thrown;
    }

    private CompletableFuture<@Nullable Object> later(CompletableFuture<Object> call) {
        CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
        var unused = call.whenComplete((response, failure) -> {
            try {
                result.complete(result(response, failure == null ? null : Failures.unwrap(failure)));
            } catch (Throwable e) {
                result.completeExceptionally(new CompletionException(e));
            }
        });
        unused = result.whenComplete((value, failure) -> call.cancel(false));
        return result;
    }

    @Override
    public Object element(TypedValue element) throws NotSerializableException {
        return Objects.requireNonNull(method.result(new ServiceCall.Returned(element)));
    }

    @Override
    public Throwable error(@Nullable Object response, @Nullable Throwable failure) {
        try {
            result(response, failure);
        } catch (Throwable thrown) {
            return thrown;
        }
        return unreadable("the replica's method returns no stream");
    }

    /** Returns or throws what the method did. */
    private @Nullable Object result(@Nullable Object response, @Nullable Throwable failure) throws Throwable {
        if (failure != null) {
            throw failure instanceof RequestFailure && failure.getCause() instanceof Thrown.StandIn cause
                    ? method.failure(cause.thrown()).orElse(failure)
                    : failure;
        }
        if (response instanceof ServiceCall.Threw threw) {
            restore(threw.changes());
            throw method.exceptions().putTogether(threw).orElseGet(() -> inPlaceOf(threw.thrown()));
        } else if (!(response instanceof ServiceCall.Returned returned)) {
            throw unreadable("it is not the answer of a service");
        } else {
            restore(returned.changes());
            try {
                return method.result(returned);
            } catch (NotSerializableException e) {
                throw unreadable(Failures.message(e));
            }
        }
    }

    private void restore(List<TypedValue> changes) {
        try {
            method.restore(request, changes);
        } catch (NotSerializableException e) {
            throw unreadable(Failures.message(e));
        }
    }

    private RequestFailure unreadable(String why) {
        return new RequestFailure(new HandlerFailed(handle.deployment(), HandlerFailed.RESPONSE_UNREADABLE, why));
    }

    /** For an exception that the client cannot throw. */
    private RequestFailure inPlaceOf(Thrown thrown) {
        return new RequestFailure(new HandlerFailed(
                handle.deployment(),
                thrown.classes().getFirst(),
                thrown.message().orElse("no message"),
                Optional.of(thrown.standIn())));
    }
}
