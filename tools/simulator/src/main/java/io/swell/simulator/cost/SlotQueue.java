package io.swell.simulator.cost;

import io.swell.simulator.Trace;
import java.util.Arrays;

/**
 * The requests of one deployment in front of a number of slots, first come, first served. It knows only when each slot is free again
 * (the recursion of Kiefer and Wolfowitz), and so is several times faster than a pool of single replicas: a search plays a week many
 * times.
 */
final class SlotQueue {

    private final Trace trace;
    private final double sloSeconds;
    private final double timeoutSeconds;

    /** A heap of the times at which the slots are free. */
    private double[] freeAt = new double[0];

    private double now;
    private int arrived;
    /** Including those that have timed out. */
    private int started;

    private int startedLate;
    /** Service times of the requests that have started, without what removed slots had left to do. */
    private double work;
    /** Of the requests that have started. */
    private double waits;
    /** Sum of the arrival times of the requests that wait. */
    private double queuedArrivals;

    SlotQueue(Trace trace, double sloSeconds, double timeoutSeconds) {
        this.timeoutSeconds = timeoutSeconds;
        this.trace = trace;
        this.sloSeconds = sloSeconds;
    }

    void playUntil(double seconds) {
        while (started < trace.size()) {
            double arrival = trace.arrival(started);
            double free = freeAt.length == 0 ? Double.POSITIVE_INFINITY : Math.max(arrival, freeAt[0]);
            double start = Math.min(free, arrival + timeoutSeconds);
            if (start > seconds) {
                break;
            }
            if (free <= start) {
                double service = trace.service(started);
                replaceFirst(start + service);
                work += service;
            }
            waits += start - arrival;
            startedLate += start - arrival > sloSeconds ? 1 : 0;
            queuedArrivals -= started++ < arrived ? arrival : 0;
        }
        if (arrived <= started) {
            arrived = started;
            queuedArrivals = 0; // and its rounding errors
        }
        for (; arrived < trace.size() && trace.arrival(arrived) <= seconds; arrived++) {
            queuedArrivals += trace.arrival(arrived);
        }
        now = seconds;
    }

    /** Sets the number of slots from that time on. Requests in removed slots finish there, as on a replica that drains. */
    void resize(int slots, double seconds) {
        playUntil(seconds);
        double[] before = freeAt;
        freeAt = new double[slots];
        Arrays.fill(freeAt, seconds);
        // An even sample of the sorted slots stays, so that those that go are as busy as the others. Sorted, they are a
        // heap.
        Arrays.sort(before);
        work -= remaining(before);
        int staying = Math.min(slots, before.length);
        for (int i = 0; i < staying; i++) {
            freeAt[slots - staying + i] = Math.max(seconds, before[(int) ((i + 0.5) * before.length / staying)]);
        }
        work += remaining(freeAt);
    }

    private void replaceFirst(double time) {
        int hole = 0;
        for (int child = 1; child < freeAt.length; child = 2 * hole + 1) {
            child += child + 1 < freeAt.length && freeAt[child + 1] < freeAt[child] ? 1 : 0;
            if (time <= freeAt[child]) {
                break;
            }
            freeAt[hole] = freeAt[child];
            hole = child;
        }
        freeAt[hole] = time;
    }

    private double remaining(double[] slots) {
        double seconds = 0;
        for (double free : slots) {
            seconds += Math.max(0, free - now);
        }
        return seconds;
    }

    /** Integral of the busy slots over time. */
    double busySeconds() {
        return work - remaining(freeAt);
    }

    /** Integral of the waiting requests over time. */
    double waitingSeconds() {
        return waits + (arrived - started) * now - queuedArrivals;
    }

    /** Requests that have waited longer than the SLO so far, including those that still wait. */
    int late() {
        int first = started;
        while (first < arrived && now - trace.arrival(first) > sloSeconds) {
            first++;
        }
        return startedLate + first - started;
    }

    /** The same without those that still wait. Unlike {@link #late}, it takes no time. */
    int startedLate() {
        return startedLate;
    }
}
