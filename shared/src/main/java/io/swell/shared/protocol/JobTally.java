package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;

/**
 * What replicas know of their jobs' waits, and the queue's counts do not show. It is of one process, or the sum of several. Each change is
 * reported, so nothing in it counts the jobs that begin early.
 *
 * @param held jobs that consumers have fetched, and that are neither in the queue's length nor running
 * @param late jobs that began late by their own timestamps, since any fixed time
 * @param longestSeconds that a job of the last seconds has waited, by its timestamp; 0 if that is under half of the goal
 * @param disorder why jobs may not begin in the order of their arrival; empty if they do
 * @param unseen why jobs may wait without being counted; empty if none does
 */
@InternalApi
public record JobTally(
        long held, Timestamps timestamps, long late, long longestSeconds, String disorder, String unseen) {

    /** Whether the recent jobs have had timestamps. In a sum, the later constant prevails. */
    public enum Timestamps {
        NO_JOBS,
        PRESENT,
        MISSING
    }

    public static final JobTally NONE = new JobTally(0, Timestamps.NO_JOBS, 0, 0, "", "");

    /** Stands for a tally that a message lacks. */
    public static final JobTally UNKNOWN = new JobTally(0, Timestamps.MISSING, 0, 0, "", "");

    public JobTally plus(JobTally other) {
        return new JobTally(
                held + other.held,
                timestamps.compareTo(other.timestamps) > 0 ? timestamps : other.timestamps,
                late + other.late,
                Math.max(longestSeconds, other.longestSeconds),
                disorder.isEmpty() ? other.disorder : disorder,
                unseen.isEmpty() ? other.unseen : unseen);
    }

    public JobTally withLate(long jobs) {
        return new JobTally(held, timestamps, jobs, longestSeconds, disorder, unseen);
    }
}
