package io.swell.node.faults;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Takes {@code handler-config.time} for each request and answers with request, replica and node; fails the share {@code
 * handler-config.failures} of them. Says on standard output that its replica started and that it stopped.
 */
public final class TimedHandler implements RequestHandler<String, String> {

    private String signature = "";
    private String replica = "";
    private Executor later = Runnable::run;
    private double failures;

    @Override
    public CompletionStage<Void> start(ReplicaContext context) {
        long millis = context.config().getDuration("time", TimeUnit.MILLISECONDS);
        failures = context.config().hasPath("failures") ? context.config().getDouble("failures") : 0;
        replica = context.replica().toString();
        signature = "@" + replica + "@" + FaultNode.name();
        later = CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, context.executor());
        new Line.ReplicaStarted(System.currentTimeMillis(), replica).print();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<String> handle(String request, RequestContext context) {
        boolean fails = ThreadLocalRandom.current().nextDouble() < failures;
        return CompletableFuture.supplyAsync(() -> request + signature, later)
                .thenCompose(answer -> fails
                        ? CompletableFuture.failedFuture(new IllegalStateException("fails on purpose"))
                        : CompletableFuture.completedFuture(answer));
    }

    @Override
    public CompletionStage<Void> stop() {
        new Line.ReplicaStopped(System.currentTimeMillis(), replica).print();
        return CompletableFuture.completedFuture(null);
    }
}
