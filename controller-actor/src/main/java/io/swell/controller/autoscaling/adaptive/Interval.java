package io.swell.controller.autoscaling.adaptive;

/**
 * The measurements of a deployment between two evaluations of the adaptive policy. A value that is negative or not finite counts as 0:
 * it comes from a counter that was reset.
 *
 * @param seconds length of the interval, more than 0
 * @param waiting requests that waited, on average
 * @param running requests in service, on average
 * @param arrivals requests that arrived
 * @param ended requests that ended
 * @param late requests that waited longer than promised
 * @param waitingNow requests that wait at the end of the interval
 * @param replicas replicas that serve at the end of the interval
 * @param isStarting whether further replicas are starting
 * @param weight slots that a request takes; {@code waiting}, {@code running} and {@code waitingNow} are multiplied by it already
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
        double weight) {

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
        replicas = Math.max(0, replicas);
    }

    /** Each request takes one slot. */
    public Interval(
            double seconds,
            double waiting,
            double running,
            double arrivals,
            double ended,
            double late,
            double waitingNow,
            int replicas,
            boolean isStarting) {
        this(seconds, waiting, running, arrivals, ended, late, waitingNow, replicas, isStarting, 1);
    }

    /** Counts the requests beyond so many for each replica as waiting. They have begun before a cut, or are an error of the means. */
    public Interval withAtMost(int slots) {
        double beyond = Math.max(0, running - (double) slots * replicas);
        return new Interval(
                seconds,
                waiting + beyond,
                running - beyond,
                arrivals,
                ended,
                late,
                waitingNow,
                replicas,
                isStarting,
                weight);
    }

    private static double countable(double value) {
        return value > 0 && value < Integer.MAX_VALUE ? value : 0;
    }
}
