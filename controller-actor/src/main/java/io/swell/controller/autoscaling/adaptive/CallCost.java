package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.autoscaling.adaptive.Interval.Pace;
import java.nio.ByteBuffer;

/** Measures what a request costs, by Little's law: the seconds for which replicas were busy, divided by the requests that ended. */
final class CallCost {

    /** The mean covers at least this time and so many calls. Its error is then about 3 %. It forgets sooner if the cost has halved or doubled. */
    private static final double MEMORY_SECONDS = 30;

    private static final double MEMORY_CALLS = 500;

    /** Finding the cost of contended calls again makes some of them late. */
    private static final double CONTENTION_MEMORY_SECONDS = 3 * 3_600;

    /** Fewer calls say little about their mean. */
    static final double FEW_CALLS = 20;

    /** Fading sums of replica-seconds, request-seconds and requests. */
    private record Sums(double busy, double running, double ended) {
        static final Sums NONE = new Sums(0, 0, 0);

        double cost() {
            return busy / Math.max(1, ended);
        }

        Sums withCost(double cost) {
            return new Sums(cost * Math.max(1, ended), running, ended);
        }

        Sums plus(Sums more, double faded) {
            double kept = Math.max(0, 1 - faded);
            return new Sums(kept * busy + more.busy, kept * running + more.running, kept * ended + more.ended);
        }
    }

    private Sums usual = Sums.NONE;
    private Sums latest = Sums.NONE;
    private Sums whenFull = Sums.NONE;
    private double callsBefore;

    /** Behind a lock or a pool, a replica is full long before its slots are. Only the cost during the last queue tells what it can take. */
    private double contended;

    private double measuredSeconds;
    private double dearerSeconds;
    private double meanBusy;
    private double meanArrivals;
    private double meanEnded;
    private double lastingBusy;
    private boolean hasActorTime;

    /** @param lacksEnds whether some running calls are not seen to end. The time per ended call is then too high, so the known cost is kept */
    void observe(Interval interval, double window, boolean lacksEnds) {
        double seconds = interval.seconds();
        double busy = interval.busy();
        if (interval.isStalled() || interval.pace() == Pace.HELD_UP) {
            return;
        }
        double weight = Math.min(1, seconds / MEMORY_SECONDS);
        meanBusy += weight * (busy - meanBusy);
        meanArrivals = (1 - weight) * meanArrivals + interval.arrivals();
        meanEnded = (1 - weight) * meanEnded + interval.ended();
        lastingBusy = interval.pace() == Pace.WARMING
                ? 0
                : Math.min(busy, meanBusy) * Math.min(1, (meanArrivals + 1) / (meanEnded + 1));
        boolean hasCalls = interval.ended() > 0 || (interval.calls() > 0 && interval.replicas() > 0);
        measuredSeconds += hasCalls || busy > 0.5 ? seconds : 0;
        latest = latest.plus(Sums.NONE, seconds / window);
        if (hasCalls && !areOverdue(interval) && (!lacksEnds || hasFewCalls())) {
            learn(interval, window);
        }
        boolean isContended = interval.pace() == Pace.CONTENDED;
        whenFull = isContended ? whenFull : Sums.NONE;
        contended = isContended ? contended * Math.exp(-seconds / CONTENTION_MEMORY_SECONDS) : 0;
    }

    /**
     * Hosts have found that a call keeps its actor busy for so long. If that is more than its known cost but within its usual time, calls
     * are no slower: the replicas are smaller than they seemed. No stall looks like that, so nothing is gained by waiting.
     *
     * <p>At a cold start, their first measurement is taken without that check. The calls before it were counted as free, and the usual time
     * is not known yet: it comes from the ongoing calls less the queued ones, which is mostly noise while the queue grows.
     */
    void fitActor(double actorSeconds, Interval interval) {
        double cost = Math.min(actorSeconds, interval.replicas() * interval.seconds() / Math.max(1, interval.ended()));
        double margin = interval.pace() == Pace.HELD_UP ? 1 : 1.5; // nothing else is learned then
        boolean isCredible = (isCold() && !hasActorTime) || actorSeconds < 1.25 * callSeconds();
        hasActorTime |= actorSeconds > 0;
        if (!interval.isStalled() && cost > margin * usual.cost() && isCredible) {
            usual = usual.withCost(cost);
            latest = latest.withCost(cost);
        }
    }

    /** Whether no call has ended, though many should have. A stall is recognised only after some seconds, and a pause may be over by then. */
    boolean areOverdue(Interval interval) {
        return interval.ended() == 0
                && interval.pace() != Pace.ON_PURPOSE
                && !hasFewCalls()
                && interval.calls() * interval.seconds() > FEW_CALLS * callSeconds();
    }

    private void learn(Interval interval, double window) {
        double seconds = interval.seconds();
        double ended = interval.ended() + (interval.calls() - callsBefore) / 2; // one that has only begun counts half
        Sums more = new Sums(interval.busy() * seconds, interval.calls() * seconds, ended);
        callsBefore = interval.calls();
        latest = latest.plus(more, 0);
        if (interval.queued() > 0 && interval.busy() > 0.9 * interval.replicas()) {
            whenFull = whenFull.plus(more, Math.min(seconds / window, interval.ended() / (2 * FEW_CALLS)));
            // A stall begins with a growing queue too. Then the cost rises only with the usual time of a call.
            double most =
                    interval.ended() < 0.8 * interval.arrivals() ? callSeconds() / interval.slots() : callSeconds();
            contended = Math.min(whenFull.cost(), Math.max(contended, most));
        }
        // Only until a replica is on its way: calls that have become dearer may be the beginning of a stall.
        dearerSeconds = interval.queued() > 0 && !interval.isStarting() && latest.cost() > 2 * usual.cost()
                ? dearerSeconds + seconds
                : 0;
        double lasting = window + AdaptiveSizing.MOMENT_SECONDS / 2;
        double faded = dearerSeconds > lasting
                ? seconds / lasting
                : Math.min(seconds / MEMORY_SECONDS, interval.ended() / MEMORY_CALLS);
        if (interval.pace() != Pace.WARMING || hasFewCalls()) {
            usual = usual.plus(more, faded);
        }
        // The calls of a cold or nearly idle JVM must not be multiplied by the rate of a wave.
        // But while a further replica warms up, the latest cost lacks an estimated share.
        boolean isEstimate = interval.pace() == Pace.WARMING && interval.replicas() > 1 && !isCold();
        usual = !isEstimate && latest.ended > FEW_CALLS && 2 * latest.cost() < usual.cost() ? latest : usual;
    }

    /** Whether it knows only the first calls, which load classes and open connections. */
    boolean isCold() {
        return measuredSeconds < AdaptiveSizing.MOMENT_SECONDS;
    }

    boolean hasFewCalls() {
        return usual.ended < FEW_CALLS;
    }

    /** At worst, a contended replica serves one call at a time. */
    double replicaSeconds() {
        return Math.max(usual.cost(), Math.min(contended, callSeconds()));
    }

    double callSeconds() {
        return usual.running / Math.max(1, usual.ended);
    }

    /** The replicas that stay busy, except with a backlog. It includes work that no rate explains, such as open streams or background threads. */
    double lastingBusy() {
        return lastingBusy;
    }

    void save(ByteBuffer out) {
        out.putFloat((float) usual.busy)
                .putFloat((float) usual.running)
                .putFloat((float) usual.ended)
                .putFloat((float) contended);
    }

    void restore(ByteBuffer in) {
        usual = new Sums(in.getFloat(), in.getFloat(), in.getFloat());
        contended = in.getFloat();
        measuredSeconds = hasFewCalls() ? 0 : AdaptiveSizing.MOMENT_SECONDS;
    }
}
