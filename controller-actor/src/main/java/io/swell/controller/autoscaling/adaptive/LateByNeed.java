package io.swell.controller.autoscaling.adaptive;

import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Finds how many replicas, had they always run, would have met the goal. It files the late requests of about the last day under the
 * replicas that the load needed at their time. A new controller begins anew.
 */
final class LateByNeed {

    /** Late requests that no number of replicas would have saved. */
    static final int INCURABLE = Integer.MAX_VALUE;

    private static final double DAY_SECONDS = 86_400;

    /** A request is counted as late when it leaves the queue, which may be a timeout after its burst. */
    private final Hold needed = new Hold(60);

    private final NavigableMap<Integer, Double> late = new TreeMap<>();
    private double fadedAt;

    void observe(int neededReplicas, double lateRequests, double now) {
        needed.add(neededReplicas, now);
        if (now - fadedAt > DAY_SECONDS / 100) {
            double kept = Math.exp((fadedAt - now) / DAY_SECONDS);
            late.replaceAll((replicas, requests) -> kept * requests);
            late.values().removeIf(requests -> requests < 0.1);
            fadedAt = now;
        }
        if (lateRequests > 0) {
            late.merge(needed.highest(), lateRequests, Double::sum);
        }
    }

    /** The fewest replicas with which at most so many requests would have been late; empty if that is not known, or none would do. */
    OptionalInt replicasFor(double allowedRequests) {
        double beyond = 0;
        for (Map.Entry<Integer, Double> each : late.descendingMap().entrySet()) {
            beyond += each.getValue();
            if (beyond > allowedRequests) {
                return each.getKey() == INCURABLE ? OptionalInt.empty() : OptionalInt.of(each.getKey());
            }
        }
        return OptionalInt.empty();
    }
}
