package io.swell.controller.load;

/** Follows when the replicas of a target that do not run yet are expected, on average. Times are in seconds. */
public final class ComingSlots {

    private double seenTarget;
    private double comingAt = Double.NEGATIVE_INFINITY;

    /**
     * The slots that work and that are coming. Replicas that the target has gained since the last call take one start from now.
     *
     * @param each the slots of a replica
     */
    public JobDeadlines.Slots of(double running, double target, double each, double start, double now) {
        double coming = Math.max(0, target - running);
        double added = Math.min(coming, target - seenTarget);
        seenTarget = target;
        comingAt = Math.max(now, comingAt);
        if (added > 0) {
            comingAt += (now + start - comingAt) * added / coming;
        }
        return new JobDeadlines.Slots((target - coming) * each, coming * each, comingAt - now);
    }

    /** The time until they are expected, as of the last call. */
    public double seconds(double now) {
        return Math.max(0, comingAt - now);
    }
}
