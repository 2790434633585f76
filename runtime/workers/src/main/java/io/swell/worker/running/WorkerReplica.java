package io.swell.worker.running;

import io.swell.replica.serving.Work;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import java.util.concurrent.CompletionStage;

/** The work of a replica that runs jobs. These methods are thread-safe. */
public interface WorkerReplica extends Work {

    /** Whether this replica's jobs move. One that takes no jobs yet, or no more, is neither working nor stalled. */
    WorkerHealth health();

    /** The node ends: running jobs have {@code graceful-shutdown-timeout}. */
    void leave();

    /** Completes when the worker has stopped. */
    CompletionStage<Void> stopped();
}
