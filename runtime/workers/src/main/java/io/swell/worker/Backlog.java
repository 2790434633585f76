package io.swell.worker;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The work that waits in a queue.
 *
 * @param waiting jobs that a new replica could take now
 * @param usefulReplicas most replicas that would get work, such as the partitions with lag
 * @param minTimeBetweenChanges for a queue that pauses whenever the number of its consumers changes; {@code
 *     backlog.min-time-between-changes} overrides it
 * @param dead jobs that were given up and are kept until someone runs them again or deletes them
 * @param problem why some jobs do not move, such as a partition that is stuck; empty if all do. It makes the deployment {@code
 *     degraded}. Such jobs do not count as waiting
 * @param needsReplica why a new job might not reach a replica that starts only then; empty if it would. One replica stays, and the
 *     status shows this text
 * @param partitions into which the queue is divided, each with one job at a time; 0 if it has none
 * @param oldest for how long the oldest waiting job has been due, if the queue can tell. Otherwise Swell derives that from the counts
 * @param byPartition lets Swell time the jobs of each partition alone, in place of {@code oldest}; may be empty
 * @param traits what the queue guarantees
 */
public record Backlog(
        long waiting,
        int usefulReplicas,
        Duration minTimeBetweenChanges,
        long dead,
        String problem,
        String needsReplica,
        int partitions,
        Optional<Duration> oldest,
        List<Partition> byPartition,
        Set<Trait> traits) {

    /** A guarantee that saves Swell a precaution. */
    public enum Trait {
        /** It has no limit at which it drops waiting jobs. Swell then tries no further replicas when its length stays level. */
        KEEPS_JOBS,
        /** The jobs' timestamps are right even where the counts disagree, so they are not taken for those of a replay. */
        TRUE_TIMESTAMPS
    }

    /**
     * A part of a queue whose jobs begin in the order of their arrival.
     *
     * @param end grows by one with each job that arrives, like an offset
     * @param lag jobs that are not done, of which only the first may be running
     * @param oldest for how long the first of them has been due, if the queue can tell
     */
    public record Partition(String name, long end, long lag, Optional<Duration> oldest) {

        public Partition {
            requireNonNull(name, "name");
            requireAge(oldest);
            if (end < 0 || lag < 0) {
                throw new IllegalArgumentException(
                        "a partition must have no negative value, was: end " + end + ", lag " + lag);
            }
        }
    }

    public Backlog {
        if (waiting < 0 || usefulReplicas < 0 || minTimeBetweenChanges.isNegative() || dead < 0 || partitions < 0) {
            throw new IllegalArgumentException("a backlog must have no negative value, was: " + waiting + " waiting, "
                    + usefulReplicas + " useful replicas, " + minTimeBetweenChanges + " between changes, " + dead
                    + " dead, " + partitions + " partitions");
        }
        requireNonNull(problem, "problem");
        requireNonNull(needsReplica, "needsReplica");
        requireAge(oldest);
        byPartition = List.copyOf(byPartition);
        traits = Set.copyOf(traits);
    }

    /** A backlog that any number of replicas can share. */
    public static Backlog of(long waiting) {
        return new Backlog(
                waiting,
                Integer.MAX_VALUE,
                Duration.ZERO,
                /* dead= */ 0,
                /* problem= */ "",
                /* needsReplica= */ "",
                /* partitions= */ 0,
                Optional.empty(),
                List.of(),
                Set.of());
    }

    /** The same with a limit on replicas. */
    public Backlog usefulReplicas(int most) {
        return new Backlog(
                waiting,
                most,
                minTimeBetweenChanges,
                dead,
                problem,
                needsReplica,
                partitions,
                oldest,
                byPartition,
                traits);
    }

    /** The same with a pause after each change. */
    public Backlog minTimeBetweenChanges(Duration pause) {
        return new Backlog(
                waiting, usefulReplicas, pause, dead, problem, needsReplica, partitions, oldest, byPartition, traits);
    }

    /** The same with a number of dead jobs. */
    public Backlog dead(long jobs) {
        return new Backlog(
                waiting,
                usefulReplicas,
                minTimeBetweenChanges,
                jobs,
                problem,
                needsReplica,
                partitions,
                oldest,
                byPartition,
                traits);
    }

    /** The same with the reason why some jobs do not move. */
    public Backlog problem(String why) {
        return new Backlog(
                waiting,
                usefulReplicas,
                minTimeBetweenChanges,
                dead,
                why,
                needsReplica,
                partitions,
                oldest,
                byPartition,
                traits);
    }

    /** The same with the reason why one replica must stay. */
    public Backlog needsReplica(String why) {
        return new Backlog(
                waiting,
                usefulReplicas,
                minTimeBetweenChanges,
                dead,
                problem,
                why,
                partitions,
                oldest,
                byPartition,
                traits);
    }

    /** The same with a number of partitions. */
    public Backlog partitions(int count) {
        return new Backlog(
                waiting,
                usefulReplicas,
                minTimeBetweenChanges,
                dead,
                problem,
                needsReplica,
                count,
                oldest,
                byPartition,
                traits);
    }

    /** The same with the time for which the oldest waiting job has been due. A planned delay is no part of that time. */
    public Backlog oldest(Duration age) {
        return new Backlog(
                waiting,
                usefulReplicas,
                minTimeBetweenChanges,
                dead,
                problem,
                needsReplica,
                partitions,
                Optional.of(age),
                byPartition,
                traits);
    }

    /** The same with the state of each partition. */
    public Backlog byPartition(List<Partition> each) {
        return new Backlog(
                waiting,
                usefulReplicas,
                minTimeBetweenChanges,
                dead,
                problem,
                needsReplica,
                partitions,
                oldest,
                each,
                traits);
    }

    /** The same with these traits. */
    public Backlog traits(Set<Trait> all) {
        return new Backlog(
                waiting,
                usefulReplicas,
                minTimeBetweenChanges,
                dead,
                problem,
                needsReplica,
                partitions,
                oldest,
                byPartition,
                all);
    }

    private static void requireAge(Optional<Duration> oldest) {
        if (oldest.filter(Duration::isNegative).isPresent()) {
            throw new IllegalArgumentException("the oldest job's age must not be negative, was: " + oldest.get());
        }
    }
}
