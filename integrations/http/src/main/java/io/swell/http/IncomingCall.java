package io.swell.http;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.swell.service.outside.BodyFormat;
import io.swell.service.outside.JsonStream;
import io.swell.service.outside.OutsideCalls;
import io.swell.service.outside.OutsideReply;
import io.swell.shared.protocol.JsonCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The call that one request makes: receives its body, finds its deployment and calls it. It runs on its connection's thread. */
final class IncomingCall implements BodyFormat.FileDetails {

    private final Connection connection;
    private final HttpRequest request;
    private final Exchange.Shared shared;
    private final Target target;
    private final CallHeaders headers;
    private final BodyFormat format;
    private final Body body;

    /** While the body waits for memory: how to stop counting it as load, once its deployment is found. */
    private @Nullable CompletableFuture<Runnable> counted;

    private long waitingSince;

    /** Time that the body has waited for memory. It counts against the timeout; the client's own time does not. */
    private long waitedNanos;

    /** @throws Problem if the headers are wrong */
    IncomingCall(
            Connection connection, HttpRequest request, Exchange.Shared shared, Target target, CallHeaders headers) {
        this.connection = connection;
        this.request = request;
        this.shared = shared;
        this.target = target;
        this.headers = headers;
        this.format = new BodyFormat(request.headers().get(HttpHeaderNames.CONTENT_TYPE, ""));
        this.body = new Body(request, shared.memory(), connection::memoryMayBeFree);
    }

    Target target() {
        return target;
    }

    int bodySize() {
        return body.size();
    }

    /** Reads a piece of the body; false if it must be offered again when memory is free. */
    boolean add(ByteBuf piece, boolean isLast) {
        boolean isTaken = body.add(piece) && (!isLast || body.finish());
        if (isTaken) {
            stopWaiting();
        } else if (counted == null) {
            waitingSince = System.nanoTime();
            counted = shared.deployments().find(target.deployment()).thenApply(OutsideCalls::countAsWaiting);
        }
        return isTaken;
    }

    private void stopWaiting() {
        if (counted != null) {
            var _ = counted.thenAccept(Runnable::run);
            counted = null;
            waitedNanos += System.nanoTime() - waitingSince;
        }
    }

    /**
     * Called regularly while the body arrives or waits.
     *
     * @throws RuntimeException if it waits in vain
     */
    void checkBody(long now) {
        if (counted == null) {
            body.checkPace(now);
        } else if (counted.isCompletedExceptionally()) {
            var _ = counted.join();
        } else if (waitedNanos + now - waitingSince >= headers.timeout().toNanos()) {
            throw Problem.refusal(
                    503,
                    "other requests took this node's memory for bodies until the timeout (swell.http.max-buffered-size)");
        }
    }

    /** Calls, once the body is complete. Completing the future cancels the call. */
    CompletableFuture<OutsideReply> start() {
        JsonCall input = format.call(body.takeBytes(), body.size(), this, shared.json());
        long deadline = System.nanoTime() + headers.timeout().toNanos() - waitedNanos;
        OutsideCalls known = shared.deployments().known(target.deployment());
        if (known != null) {
            return call(known, input, waitedNanos == 0 ? headers.timeout() : until(deadline));
        }
        CompletableFuture<OutsideReply> reply = new CompletableFuture<>();
        var _ = shared.deployments()
                .find(target.deployment())
                .orTimeout(until(deadline).toNanos(), NANOSECONDS)
                .thenComposeAsync(
                        client -> {
                            CompletableFuture<OutsideReply> call =
                                    reply.isDone() ? reply : call(client, input, until(deadline));
                            var unusedToo = reply.whenComplete((answer, failure) -> call.cancel(false));
                            return call;
                        },
                        connection)
                .whenComplete((answer, failure) -> {
                    if (failure != null) {
                        reply.completeExceptionally(
                                failure.getCause() instanceof TimeoutException
                                        ? Problem.refusal(
                                                504,
                                                "the controller did not tell in time whether the deployment is served")
                                        : failure);
                    } else if (!reply.complete(answer) && answer instanceof JsonStream unread) {
                        unread.discard();
                    }
                });
        return reply;
    }

    private static Duration until(long deadline) {
        return Duration.ofNanos(Math.max(1, deadline - System.nanoTime()));
    }

    private CompletableFuture<OutsideReply> call(OutsideCalls client, JsonCall input, Duration timeout) {
        try {
            return headers.context()
                    .within(() -> client.call(headers.options().withTimeout(timeout), target.method(), input));
        } catch (Exception e) {
            throw Problem.of(e);
        }
    }

    @Override
    public String disposition() {
        return request.headers().get(HttpHeaderNames.CONTENT_DISPOSITION, "");
    }

    @Override
    public Map<String, List<String>> parameters() {
        return Target.parameters(request.uri());
    }

    /** The request is answered, or its client has left. */
    void release() {
        stopWaiting();
        body.release();
    }
}
