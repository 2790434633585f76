package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Trial;
import io.swell.shared.measure.ServerGauge;

/**
 * Tries one more node when a server's requests pile up although nothing that is measured is full, as behind a lock or an unknown pool. The
 * throughput of that time is taken as the limit of the nodes. A further node is tried only if the last one has raised it.
 */
final class PileUp {

    /** Of {@link UsualTime#RECENT_SECONDS}. The pile must grow in each: requests that have merely become longer make one step. */
    private static final int PERIODS = 4;

    /** Holds the nodes that were tried, and forgets them after a pause: only another pile can show that the limit is still there. */
    private final Trial nodes = new Trial(3_600, 3_600);

    /** The first period in which the pile grew, and all of them. */
    private ThroughputWindow first = ThroughputWindow.EMPTY;

    private ThroughputWindow growth = ThroughputWindow.EMPTY;
    private int periods;
    private double onPurposeBefore;
    private boolean isGrowing;
    private double ratePerNode;
    private double arrivalRate;

    /**
     * @param isExplained whether something else accounts for slow requests
     * @param usualSeconds of an unhindered request; after a rise of the load, the open requests grow for so long
     * @param onPurpose open requests that are meant to wait
     */
    void watch(Step step, boolean isExplained, double usualSeconds, double onPurpose) {
        onPurposeBefore = periods == 0 && nodes.measured().seconds() == 0 ? onPurpose : onPurposeBefore;
        ThroughputWindow window = step.window();
        arrivalRate -= Math.expm1(-window.seconds() / UsualTime.RECENT_SECONDS)
                * (window.arrivals() / window.seconds() - arrivalRate);
        int replicas = step.to().replicas();
        nodes.add(window, true);
        ThroughputWindow period = nodes.measured();
        if (isExplained || replicas != step.from().replicas() || replicas == 0) {
            nodes.measureAfter(0);
            periods = 0;
            isGrowing = false;
        } else if (period.seconds() >= Math.max(UsualTime.RECENT_SECONDS / PERIODS, usualSeconds)) {
            nodes.measureAfter(0);
            judge(period, replicas, onPurpose - onPurposeBefore);
        }
    }

    private void judge(ThroughputWindow period, int replicas, double moreOnPurpose) {
        ratePerNode = Math.max(ratePerNode, (period.answers() - period.chance()) / period.seconds() / replicas);
        first = periods == 0 ? period : first;
        growth = periods == 0 ? period : growth.plus(period);
        boolean followsLoad = first.fellBelow(1, period);
        periods =
                period.unfinished() > 0 && period.answers() > 0 && !period.hasQueue() && !followsLoad ? periods + 1 : 0;
        isGrowing =
                periods >= PERIODS && growth.unfinished() > growth.chance() && 2 * moreOnPurpose < growth.unfinished();
        if (isGrowing) {
            if (replicas < nodes.held() || nodes.before().fellBelow(1, growth)) {
                nodes.tryMore(replicas + 1, growth, 0);
                ratePerNode = growth.rate() / replicas;
            }
            nodes.hold(nodes.limit());
        } else if (nodes.isDue()) {
            nodes.lift();
        }
    }

    boolean isGrowing() {
        return isGrowing;
    }

    /** The nodes that the arrivals need at the limit that was found; 0 without one. */
    int leastNodes() {
        return nodes.held() == Trial.NONE
                ? 0
                : (int) Math.min(nodes.held(), Math.ceil(arrivalRate / ratePerNode / ServerGauge.FULL));
    }
}
