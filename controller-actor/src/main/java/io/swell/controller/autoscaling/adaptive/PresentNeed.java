package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.autoscaling.WholeReplicas;

/**
 * Computes the replicas that the recent load needs at the slots that they have now. It remembers requests instead of replicas, so the result
 * falls as soon as measured slots grow.
 */
public final class PresentNeed {

    private static final double CALM_SECONDS = 300;

    /** A queue is forgotten sooner, since it also follows a cold start or a stall, unless it then comes back. */
    private static final double QUEUE_SECONDS = 15;

    /** The reserve of the sizing covers what slots lack of their reach beyond this share. */
    private static final double NEARLY = 0.8;

    private static final double DRAIN_SECONDS = 10;

    private final Demand demand = new Demand();
    private final Peak withQueue = new Peak(QUEUE_SECONDS / 3);
    private final Peak calm = new Peak(CALM_SECONDS);

    private double sinceQueueSeconds = Double.POSITIVE_INFINITY;

    /** For how long replicas have had all their slots. The sizing needs minutes to learn the peaks and errors of the load at a new limit. */
    private double reachedSeconds = Double.POSITIVE_INFINITY;

    /**
     * Returns 0 if the sizing counts with the present slots anyway.
     *
     * @param interval in requests, without a weight
     * @param reach the slots that the sizing counts with
     */
    public int observe(Interval interval, int slots, int reach) {
        reachedSeconds = slots < NEARLY * reach ? 0 : reachedSeconds + interval.seconds();
        demand.observe(interval, Math.exp(-interval.seconds() / QUEUE_SECONDS));
        // While hardly any request ends, their time is a guess, and so is the demand.
        double measured = demand.isMeasured() && interval.ended() > 0 ? demand.inService() : 0;
        boolean hasQueue = interval.waiting() >= 1;
        boolean isBack = sinceQueueSeconds > QUEUE_SECONDS / 3 && sinceQueueSeconds < CALM_SECONDS;
        sinceQueueSeconds = hasQueue ? 0 : sinceQueueSeconds + interval.seconds();
        withQueue.observe(measured, interval.seconds());
        calm.observe((hasQueue && !isBack) || measured == 0 ? 0 : interval.running(), interval.seconds());
        double level = Math.max(demand.inService(), Math.max(withQueue.highest(), calm.highest()));
        double reserve = Math.sqrt(level); // the standard deviation of random arrivals
        double toDrain = interval.waitingNow() * Math.min(1, demand.serviceSeconds() / DRAIN_SECONDS);
        return reachedSeconds > CALM_SECONDS ? 0 : WholeReplicas.up((level + reserve + toDrain) / slots);
    }
}
