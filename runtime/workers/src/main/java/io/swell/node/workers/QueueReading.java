package io.swell.node.workers;

import io.swell.shared.protocol.JobTally;
import io.swell.worker.Backlog;

/**
 * What is known of a worker's jobs at one moment. Times are in seconds.
 *
 * @param jobs the sum of all processes
 * @param slots of all running replicas
 * @param goal {@code slo.wait}; infinite for none
 */
record QueueReading(Backlog backlog, JobTally jobs, long slots, double now, double goal) {

    /** A job waits until it begins, in the queue or at a consumer. */
    long waiting() {
        return backlog.waiting() + jobs.held();
    }
}
