package io.swell.controller.autoscaling.adaptive;

import java.nio.ByteBuffer;

/**
 * Estimates how many requests would be in service if none had to wait. A queue of constant length is a backlog, not
 * demand. Growth of the queue is demand that found no free slot, and counts twice: once for the missing slot, once for the
 * backlog it leaves.
 *
 * <pre>
 * S = busy slot-seconds / requests ended           Little's law; waiting does not inflate it
 * d = running + 2 (waiting - B) f / u              u = dt / S, f = 1 - exp(-u); for a shrinking queue: running + waiting - B
 * B = B + (waiting - B) f                          the queue as it was one service time ago
 * </pre>
 */
final class Demand {

    /** Once for the missing slot, once for the backlog it leaves. */
    private static final double GROWTH_COUNTS = 2;

    /** Fewer ended requests say little about the mean service time. */
    private static final double ENOUGH_ENDED = 5;

    /** Resolution of the reports: shorter services cannot be measured. */
    private static final double SHORTEST_SERVICE_SECONDS = 0.02;

    private double busySeconds;
    private double ended;
    private double serviceSeconds = 1;
    private double backlog;
    private double weight = 1;
    private double inService;

    /** @param kept share of earlier observations that still counts */
    void observe(Interval interval, double kept) {
        busySeconds = busySeconds * kept + interval.running() / interval.weight() * interval.seconds();
        ended = ended * kept + interval.ended();
        if (isMeasured()) {
            serviceSeconds = Math.max(SHORTEST_SERVICE_SECONDS, busySeconds / ended);
        }
        double services = interval.seconds() / serviceSeconds;
        double caughtUp = -Math.expm1(-services);
        backlog *= interval.weight() / weight; // a queue does not grow because its replicas turn out to be smaller
        weight = interval.weight();
        double growth = interval.waiting() - backlog;
        double withoutSlot = growth < 0 ? growth : GROWTH_COUNTS * growth * caughtUp / services;
        inService = Math.max(0, interval.running() + withoutSlot);
        backlog += growth * caughtUp;
    }

    boolean isMeasured() {
        return ended > ENOUGH_ENDED;
    }

    double inService() {
        return inService;
    }

    double serviceSeconds() {
        return serviceSeconds;
    }

    void save(ByteBuffer out) {
        out.putFloat((float) busySeconds).putFloat((float) ended).putFloat((float) serviceSeconds);
    }

    void restore(ByteBuffer in) {
        busySeconds = in.getFloat();
        ended = in.getFloat();
        serviceSeconds = in.getFloat();
    }
}
