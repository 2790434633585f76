package io.swell.controller.load;

/**
 * Computes the slots that let waiting jobs begin in time: those of a worker, of a batch of messages, or of any queue that asks for nodes.
 * If the goal is too short for a new slot, the jobs are to begin soon after its start. So none is added for work that is done before it
 * would come, or would leave it next to nothing to do. Times are in seconds.
 *
 * @param goal {@code slo.wait}, or less if the queue drops jobs sooner
 * @param start from a job's arrival until a slot that is added for it works
 * @param serviceTime of a job
 */
public record JobDeadlines(double goal, double start, double serviceTime) {

    /** The share of the goal that is kept for jobs that take longer than measured. */
    private static final double MARGIN = 0.2;

    /** A slot that comes too late for the goal is worth its start if it then works for half as long, and at least for this time. */
    private static final double LEAST_WORK_SECONDS = 10;

    /** The slots that work, and those that will after {@code comingIn}. */
    public record Slots(double working, double coming, double comingIn) {}

    /** Whether a job can wait for a new slot, and leaves that slot time to work. */
    public boolean allowStart() {
        return goal >= 2 * start;
    }

    /** The time in which new slots are planned to work off a new burst. */
    public double horizon() {
        return Math.max(MARGIN * goal, planned() - start);
    }

    private double planned() {
        return (1 - MARGIN) * goal;
    }

    /**
     * The slots for a job of this age. One that no new slot can reach in time is planned like a new job, and a new slot is expected to
     * work for the margin at least. So the result stays bounded as a deadline nears.
     *
     * @param jobs this one, those before it, and those that run
     */
    public double slotsFor(double jobs, double age, Slots present) {
        boolean isUrgent = !allowStart() || age >= horizon();
        double left = isUrgent ? goal - age : planned() - age;
        if (!allowStart()) {
            left = start + Math.max(start / 2, LEAST_WORK_SECONDS);
        } else if (left < start) {
            left = planned();
        }
        double slots = present.working() + present.coming();
        double inTime = present.working() * jobsPerSlot(left, isUrgent)
                + present.coming() * jobsPerSlot(left - present.comingIn(), isUrgent);
        return inTime >= jobs
                ? slots * jobs / inTime
                : slots + (jobs - inTime) / jobsPerSlot(Math.max(MARGIN * goal, left - start), isUrgent);
    }

    /** The slots that empty a queue before a job of this age is late. If it is late already, it is planned like a new job. */
    public double slotsToEmpty(double jobs, double arrivalRate, double age) {
        double left = age > goal ? horizon() : Math.max(MARGIN * goal / 2, horizon() - age);
        return serviceTime * (arrivalRate + jobs / left);
    }

    /** With the one that it runs now. An urgent job cannot rely on the chance that a long one ends early. */
    private double jobsPerSlot(double seconds, boolean isUrgent) {
        double further = Math.max(0, seconds) / serviceTime;
        return 1 + (isUrgent ? Math.floor(further) : further);
    }
}
