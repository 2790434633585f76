package io.swell.node.workers;

import static java.util.Objects.requireNonNull;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.serving.Work;
import io.swell.worker.QueueWorker;
import io.swell.worker.running.JobMeter;
import io.swell.worker.running.Jobs;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets a replica start and stop a worker as it does a handler. Its work is {@link Jobs}. */
final class WorkerHandler implements RequestHandler<Object, Object>, Work.Source {

    private final QueueWorker<?> worker;
    private final JobMeter meter;
    private final Consumer<Jobs<?>> whenStarted;
    private @Nullable Jobs<?> jobs;

    WorkerHandler(QueueWorker<?> worker, JobMeter meter, Consumer<Jobs<?>> whenStarted) {
        this.worker = worker;
        this.meter = meter;
        this.whenStarted = whenStarted;
    }

    QueueWorker<?> worker() {
        return worker;
    }

    @Override
    public Work work(Work.Site site) {
        jobs = new Jobs<>(worker, site, meter);
        return jobs;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) throws Exception {
        Jobs<?> own = requireNonNull(jobs);
        return worker.start(context).thenCompose(started -> own.listen()).thenRun(() -> whenStarted.accept(own));
    }

    @Override
    public CompletionStage<Object> handle(Object request, RequestContext context) {
        throw new IllegalStateException("a replica passes no request to a handler that has its own work");
    }

    @Override
    public CompletionStage<Void> stop() {
        return requireNonNull(jobs).stop();
    }
}
