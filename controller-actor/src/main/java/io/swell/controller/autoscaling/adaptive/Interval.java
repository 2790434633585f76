package io.swell.controller.autoscaling.adaptive;

/**
 * The measurements of a deployment between two evaluations of the adaptive policy. A value that is negative or not finite counts as 0:
 * it comes from a counter that was reset.
 *
 * @param seconds length of the interval, more than 0
 * @param late requests that waited longer than {@code slo.wait}
 * @param queued requests that wait at the end of the interval, and that more replicas would help
 * @param calls requests that ran, on average
 * @param busy replicas whose slots or CPU they filled
 * @param slots running requests that fill a replica
 * @param replicas that serve at the end of the interval
 * @param isStarting whether further replicas are starting
 */
public record Interval(
        double seconds,
        double arrivals,
        double ended,
        double late,
        double queued,
        double calls,
        double busy,
        double slots,
        int replicas,
        boolean isStarting,
        Pace pace) {

    /** Why calls do not take their usual time. Contended calls compete for a lock or a pool, or for the heap even at the fewest slots. */
    public enum Pace {
        USUAL,
        STALLED,
        WARMING,
        /** They mostly wait for another deployment. */
        HELD_UP,
        /** They are long polls or the like. */
        ON_PURPOSE,
        CONTENDED
    }

    public Interval {
        if (!(seconds > 0)) {
            throw new IllegalArgumentException("seconds must be more than 0, was: " + seconds);
        }
        arrivals = countable(arrivals);
        ended = countable(ended);
        late = countable(late);
        queued = countable(queued);
        calls = countable(calls);
        busy = countable(busy);
    }

    /** Waits behind a lock are counted neither as late nor as a queue. */
    boolean hidesWaits() {
        return pace == Pace.CONTENDED;
    }

    boolean isStalled() {
        return pace == Pace.STALLED;
    }

    private static double countable(double value) {
        return value > 0 && value < Integer.MAX_VALUE ? value : 0;
    }
}
