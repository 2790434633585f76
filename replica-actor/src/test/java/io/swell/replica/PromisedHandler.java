package io.swell.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A handler whose start, responses and stop are completed by the test. */
public final class PromisedHandler implements RequestHandler<Object, Object> {

    public record Begun(Object request, RequestContext context, CompletableFuture<Object> promise) {}

    public final CompletableFuture<Void> start = new CompletableFuture<>();
    public final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final BlockingQueue<Begun> begun = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> stopCalls = new LinkedBlockingQueue<>();

    public static PromisedHandler started() {
        PromisedHandler handler = new PromisedHandler();
        handler.start.complete(null);
        handler.stop.complete(null);
        return handler;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) {
        return start;
    }

    @Override
    public CompletionStage<Object> handle(Object request, RequestContext context) {
        Begun next = new Begun(request, context, new CompletableFuture<>());
        begun.add(next);
        return next.promise();
    }

    @Override
    public CompletionStage<Void> stop() {
        stopCalls.add("stop");
        return stop;
    }

    public Begun nextBegun() {
        return await(begun);
    }

    public boolean hasBegunNothing() {
        return begun.isEmpty();
    }

    public void awaitStopCall() {
        await(stopCalls);
    }

    public boolean wasNotStoppedAgain() {
        return stopCalls.isEmpty();
    }

    private static <T> T await(BlockingQueue<T> queue) {
        try {
            T next = queue.poll(5, TimeUnit.SECONDS);
            assertThat(next).as("within 5 s").isNotNull();
            return java.util.Objects.requireNonNull(next);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
