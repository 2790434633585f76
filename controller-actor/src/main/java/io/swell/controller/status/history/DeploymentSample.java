package io.swell.controller.status.history;

import io.swell.controller.load.slots.CallUse;
import io.swell.shared.id.DeploymentId;

/**
 * A deployment that changed since the previous sample.
 *
 * @param requests counted since the previous sample
 * @param ongoing requests waiting or running since the previous sample, on average
 * @param now levels that hold until the next sample that names the deployment
 * @param work since the previous sample
 */
public record DeploymentSample(DeploymentId deployment, Requests requests, double ongoing, Levels now, Work work) {

    /** Answers, and the time of requests at replicas as callers count it, with their trips. */
    public record Work(long answers, long micros) {

        public Work since(Work earlier) {
            return new Work(answers - earlier.answers, micros - earlier.micros);
        }
    }

    /** Requests by outcome; {@code arrivals} counts all. */
    public record Requests(long arrivals, long failures, long rejections, long late) {

        public static final Requests NONE = new Requests(0, 0, 0, 0);

        /** The difference to an earlier count. */
        public Requests since(Requests earlier) {
            return new Requests(
                    arrivals - earlier.arrivals,
                    failures - earlier.failures,
                    rejections - earlier.rejections,
                    late - earlier.late);
        }
    }

    /** Requests and replicas at an instant. */
    public record Levels(
            int ongoing, int queued, int target, int running, int starting, int draining, int slots, CallUse use) {}
}
