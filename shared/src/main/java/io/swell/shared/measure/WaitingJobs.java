package io.swell.shared.measure;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.OptionalDouble;

/**
 * Derives the waits in a first-in, first-out queue from its length and its arrivals: the jobs that wait are those that arrived last.
 * Between two readings, jobs are taken to arrive and to leave evenly. Times are seconds of one monotonic clock.
 */
public final class WaitingJobs {

    /** Cohorts are merged if they span less than this share of their age. A backlog of a day then has under a thousand. */
    private static final double PRECISION = 0.02;

    private static final int READINGS_PER_MERGE = 64;

    /** Jobs that arrived between two times. */
    public record Cohort(double from, double to, long jobs) {}

    /** Jobs that have left the queue, and those among them that had waited too long. */
    public record Begun(long jobs, long late) {

        public static final Begun NONE = new Begun(0, 0);

        public Begun plus(Begun more) {
            return new Begun(jobs + more.jobs, late + more.late);
        }
    }

    private final ArrayDeque<Cohort> cohorts = new ArrayDeque<>(2);
    private long waiting;
    private long readings;
    private double readAt;

    /** Arrivals that the length has shown before they were counted. */
    private long uncounted;

    /** Jobs of the first reading that still wait, if the queue could not tell their age. */
    private long ofUnknownAge;

    private double oldestSince;

    /** The earliest possible arrival of a waiting job. It overrides an older timestamp from a producer. */
    private double earliest;

    /** @param oldestAge if the queue tells it. All these jobs count as that old, until the queue tells a lower age */
    public WaitingJobs(double now, long waiting, OptionalDouble oldestAge) {
        this.waiting = waiting;
        this.readAt = now;
        this.oldestSince = waiting == 0 ? now : now - oldestAge.orElse(0);
        this.earliest = oldestSince;
        this.ofUnknownAge = oldestAge.isPresent() ? 0 : waiting;
        if (waiting > 0) {
            cohorts.add(new Cohort(oldestSince, oldestSince, waiting));
        }
    }

    /** Takes in a reading, with the arrivals since the last one. A job is late if it has waited longer than {@code goal}. */
    public Begun read(double now, long length, long arrived, double goal) {
        long added = Math.max(0, Math.max(arrived - uncounted, length - waiting));
        uncounted = length == 0 ? 0 : uncounted + added - arrived;
        if (added > 0) {
            cohorts.add(new Cohort(readAt, now, added));
        }
        long begun = waiting + added - length;
        long late = removeOldest(begun, now, goal);
        ofUnknownAge = Math.max(0, ofUnknownAge - begun);
        waiting = length;
        readAt = now;
        earliest = length == 0 ? now : earliest;
        oldestSince = length == 0 ? now : Math.max(earliest, cohorts.getFirst().to());
        if (++readings % READINGS_PER_MERGE == 0) {
            merge();
        }
        return new Begun(begun, late);
    }

    /** Corrects the latest reading by the age that the queue tells. */
    public void setOldestAge(double age) {
        earliest = Math.max(earliest, readAt - age);
        oldestSince = earliest;
    }

    /** Returns how many of them were late. */
    private long removeOldest(long jobs, double now, double goal) {
        double late = 0;
        double leftAt = readAt;
        for (long rest = jobs; rest > 0; ) {
            Cohort first = cohorts.removeFirst();
            long taken = Math.min(rest, first.jobs());
            double lastArrival = first.from() + (first.to() - first.from()) * taken / first.jobs();
            if (taken < first.jobs()) {
                cohorts.addFirst(new Cohort(lastArrival, first.to(), first.jobs() - taken));
            }
            double firstWait = leftAt - Math.max(earliest, first.from());
            leftAt += (now - readAt) * taken / jobs;
            late += taken * shareAbove(goal, firstWait, leftAt - Math.max(earliest, lastArrival));
            rest -= taken;
        }
        return Math.round(late);
    }

    /** Of values that are spread evenly between two ends. */
    private static double shareAbove(double limit, double one, double other) {
        double excess = Math.max(one, other) - limit;
        return excess <= 0 ? 0 : Math.min(1, excess / Math.abs(one - other));
    }

    private void merge() {
        for (int rest = cohorts.size(); rest > 0; rest--) {
            Cohort merged = cohorts.removeFirst();
            while (rest > 1 && cohorts.getFirst().to() - merged.from() < PRECISION * (readAt - merged.from())) {
                Cohort next = cohorts.removeFirst();
                merged = new Cohort(merged.from(), next.to(), merged.jobs() + next.jobs());
                rest--;
            }
            cohorts.addLast(merged);
        }
    }

    public long waiting() {
        return waiting;
    }

    /** At the latest reading; 0 if no job waits. */
    public double oldestAge() {
        return readAt - oldestSince;
    }

    /** Whether the oldest job was there before the first reading, for an unknown time. */
    public boolean mayBeOlder() {
        return ofUnknownAge > 0;
    }

    /** Oldest first. */
    public Collection<Cohort> cohorts() {
        return Collections.unmodifiableCollection(cohorts);
    }
}
