package io.swell.node.workers;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.actor.typed.ActorRef;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.running.PulledJobs;
import io.swell.replica.running.RequestGauge;
import io.swell.worker.QueueWorker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lets an ordinary replica run a worker: it passes the replica's phases on to a {@link JobLoop}. */
final class WorkerHandler implements RequestHandler<Object, Object>, PulledJobs {

    private final QueueWorker<?> worker;
    private final ReplicaContext replica;
    private final JobMeter meter;
    private final QueueWorkers workers;
    private final JobLoop.Progress progress =
            new JobLoop.Progress(new CompletableFuture<>(), new CompletableFuture<>());
    private @Nullable ActorRef<JobLoop.Command> loop;

    WorkerHandler(QueueWorker<?> worker, ReplicaContext replica, JobMeter meter, QueueWorkers workers) {
        this.worker = worker;
        this.replica = replica;
        this.meter = meter;
        this.workers = workers;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) throws Exception {
        return worker.start(context);
    }

    @Override
    public void begin(RequestGauge gauge, int slots) {
        loop = replica.spawn(
                JobLoop.create(worker, new JobLoop.Slots(replica.replica(), slots, gauge, meter), progress),
                "swell-jobs");
        workers.track(loop, progress.stopped());
    }

    @Override
    public CompletionStage<Object> handle(Object request, RequestContext context) {
        throw new UnsupportedOperationException(
                context.replica().deployment() + " takes jobs from its queue and cannot be called");
    }

    @Override
    public CompletionStage<Void> finish() {
        if (loop == null) {
            return completedFuture(null);
        }
        loop.tell(JobLoop.Signal.FINISH);
        return progress.finished();
    }

    @Override
    public CompletionStage<Void> stop() throws Exception {
        if (loop == null) {
            return worker.stop();
        }
        loop.tell(JobLoop.Signal.STOP);
        return progress.stopped();
    }
}
