package io.swell.controller.autoscaling.adaptive;

/**
 * The measurements of a deployment between two evaluations of the adaptive policy. A value that is negative or not finite counts as 0:
 * it comes from a counter that was reset.
 *
 * @param seconds length of the interval, more than 0
 * @param waiting slots for the requests that waited, on average
 * @param running slots that were busy, on average; a full CPU counts like full slots
 * @param late requests that waited longer than {@code slo.wait}
 * @param waitingNow slots for the requests that wait at the end of the interval
 * @param replicas replicas that serve at the end of the interval
 * @param isStarting whether further replicas are starting
 * @param weight slots that a request takes
 * @param calls requests that ran, on average
 */
public record Interval(
        double seconds,
        double waiting,
        double running,
        double arrivals,
        double ended,
        double late,
        double waitingNow,
        int replicas,
        boolean isStarting,
        double weight,
        double calls,
        Pace pace) {

    /** Why calls do not take their usual time. Contended calls wait for each other inside a replica, even at its fewest slots. */
    public enum Pace {
        USUAL,
        STALLED,
        WARMING,
        CONTENDED
    }

    public Interval {
        if (!(seconds > 0)) {
            throw new IllegalArgumentException("seconds must be more than 0, was: " + seconds);
        }
        waiting = countable(waiting);
        running = countable(running);
        arrivals = countable(arrivals);
        ended = countable(ended);
        late = countable(late);
        waitingNow = countable(waitingNow);
        calls = countable(calls);
    }

    /** Only requests fill the slots. */
    public Interval(
            double seconds,
            double waiting,
            double running,
            double arrivals,
            double ended,
            double late,
            double waitingNow,
            int replicas,
            boolean isStarting,
            double weight) {
        this(
                seconds,
                waiting,
                running,
                arrivals,
                ended,
                late,
                waitingNow,
                replicas,
                isStarting,
                weight,
                running / weight,
                Pace.USUAL);
    }

    boolean isStalled() {
        return pace == Pace.STALLED;
    }

    private static double countable(double value) {
        return value > 0 && value < Integer.MAX_VALUE ? value : 0;
    }
}
