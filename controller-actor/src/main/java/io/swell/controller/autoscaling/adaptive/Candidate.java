package io.swell.controller.autoscaling.adaptive;

import java.nio.ByteBuffer;
import java.util.function.DoubleUnaryOperator;

/**
 * One sizing rule that the adaptive policy might follow, simulated with the real load to learn its cost and its late requests. A slot
 * serves once it was wanted for a whole cold start, since lowering a target withdraws starting replicas first.
 *
 * <pre>
 * x = d + e                     in service or waiting: the demand and this candidate's own backlog
 * e = e + (d - served) u        u = dt / S, at most 1; served: x, at most the number of slots
 * late                          every arrival while the last request in its queue would wait too long
 * </pre>
 */
final class Candidate {

    static final int SAVED_BYTES = 3 * Float.BYTES;

    private final Peak peak;
    private final DoubleUnaryOperator reserve;
    private final Demand demand;
    private final Sizing sizing;
    private final SteadyTarget target;
    private int least;
    private int leastBefore;
    private double backlog;
    private double late;
    private double cost;

    /**
     * @param peak highest number of requests it has slots for
     * @param reserve gives the slots that it adds to that number
     */
    Candidate(Peak peak, DoubleUnaryOperator reserve, Demand demand, Sizing sizing, int replicas) {
        this.peak = peak;
        this.reserve = reserve;
        this.demand = demand;
        this.sizing = sizing;
        this.target = new SteadyTarget(replicas);
        this.least = replicas;
        this.leastBefore = replicas;
    }

    /**
     * @param fewest lower limit of its replicas now
     * @param beginsPart whether another part of a cold start begins
     * @param kept share of earlier observations that still counts
     */
    void observe(Interval interval, double now, int fewest, boolean beginsPart, double kept) {
        int ready = Math.min(least, leastBefore);
        double slots = (double) ready * sizing.slots();
        double inSystem = demand.inService() + backlog;
        double waiting = Math.max(0, inSystem - slots);
        int replicas = target.move(Math.max(fewest, sizing.replicas(level(), waiting, ready)), now);
        leastBefore = beginsPart ? least : leastBefore;
        least = beginsPart ? replicas : Math.min(least, replicas);
        double served = Math.min(inSystem, slots);
        double services = Math.min(1, interval.seconds() / demand.serviceSeconds());
        backlog = Math.max(0, backlog + (demand.inService() - served) * services);
        cost = cost * kept + Math.max(replicas, served / sizing.slots()) * interval.seconds();
        late = late * kept + (sizing.isLate(waiting, ready) ? interval.arrivals() : 0);
    }

    /** Requests it has slots for. */
    double level() {
        double highest = peak.highest();
        return highest + reserve.applyAsDouble(highest);
    }

    Peak peak() {
        return peak;
    }

    /** Requests that would have waited too long. */
    double late() {
        return late;
    }

    /** Replica-seconds it would have used. */
    double cost() {
        return cost;
    }

    void save(ByteBuffer out) {
        out.putFloat((float) backlog).putFloat((float) late).putFloat((float) cost);
    }

    void restore(ByteBuffer in) {
        backlog = in.getFloat();
        late = in.getFloat();
        cost = in.getFloat();
    }

    void continueFrom(int replicas, double now) {
        target.continueFrom(replicas, now);
        least = replicas;
        leastBefore = replicas;
    }
}
