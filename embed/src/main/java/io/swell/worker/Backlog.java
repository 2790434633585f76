package io.swell.worker;

import java.time.Duration;

/**
 * The work that waits in a queue.
 *
 * @param waiting jobs that a worker could take now
 * @param usefulReplicas most replicas that would get work, such as the partitions with lag
 * @param minTimeBetweenChanges for a queue that pauses whenever the number of its consumers changes; {@code
 *     backlog.min-time-between-changes} overrides it
 */
public record Backlog(long waiting, int usefulReplicas, Duration minTimeBetweenChanges) {

    public Backlog {
        if (waiting < 0 || usefulReplicas < 0 || minTimeBetweenChanges.isNegative()) {
            throw new IllegalArgumentException("a backlog must have no negative value, was: " + waiting + " waiting, "
                    + usefulReplicas + " useful replicas, " + minTimeBetweenChanges + " between changes");
        }
    }

    /** A backlog that any number of replicas can share. */
    public static Backlog of(long waiting) {
        return new Backlog(waiting, Integer.MAX_VALUE, Duration.ZERO);
    }

    /** The same with a limit on replicas. */
    public Backlog usefulReplicas(int most) {
        return new Backlog(waiting, most, minTimeBetweenChanges);
    }

    /** The same with a pause after each change. */
    public Backlog minTimeBetweenChanges(Duration pause) {
        return new Backlog(waiting, usefulReplicas, pause);
    }
}
