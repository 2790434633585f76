package io.swell.controller.autoscaling;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.JobAges;
import java.util.Optional;

/**
 * What the controller knows of a deployment's queue beyond its length, at one decision.
 *
 * @param isRead whether its length is known
 * @param partitions 0 for none
 * @param ages empty unless a reader measures them
 */
@InternalApi
public record QueueFacts(Kind kind, boolean isRead, int partitions, Optional<JobAges> ages) {

    public enum Kind {
        /** Requests wait at their callers, as the jobs of a simulation do. */
        CALLS,
        WORKER,
        SCALE_TARGET
    }

    static final QueueFacts OF_CALLS = new QueueFacts(Kind.CALLS, true, 0, Optional.empty());

    /** The waiting jobs that consumers have fetched. */
    long held() {
        return ages.map(JobAges::held).orElse(0L);
    }

    /** Why late jobs may go uncounted; empty if none does. */
    public String unmeasured() {
        if (kind != Kind.WORKER) {
            return kind == Kind.CALLS ? "" : "Swell does not see when a scale target begins a job";
        } else if (!isRead) {
            return "the backlog is not known";
        }
        return ages.map(known -> known.unmeasured().orElse("")).orElse("the ages of its jobs are not known");
    }

    /** The most slots that can shorten the backlog, since a partition runs one job at a time. */
    double parallelism() {
        return partitions == 0
                ? Double.POSITIVE_INFINITY
                : ages.map(JobAges::parallelism).filter(known -> known > 0).orElse((double) partitions);
    }

    /** The slots that do as much as the given ones would, for a load that is spread evenly over the partitions. */
    double slotsForEvenLoad(double slots) {
        return forWholePartitions(slots, partitions);
    }

    /** The same for the jobs that wait now, of which one partition may have most. */
    double slotsForBacklog(double slots) {
        return forWholePartitions(slots, parallelism());
    }

    /** Partitions are dealt out whole, so the slot that gets the longest one must get few enough others. */
    private double forWholePartitions(double slots, double parallelism) {
        if (partitions == 0 || slots <= 1) {
            return slots;
        } else if (slots >= parallelism) {
            return partitions;
        }
        double others = Math.floor((parallelism / slots - 1) * (partitions - 1) / (parallelism - 1));
        return partitions / (1 + others);
    }
}
