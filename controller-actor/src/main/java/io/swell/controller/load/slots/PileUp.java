package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.Window;
import io.swell.shared.measure.ServerGauge;
import org.jspecify.annotations.Nullable;

/**
 * Tries one more node when a server's requests pile up although nothing that is measured is full, as behind a lock or an unknown pool. The
 * throughput of that time is taken as the limit of the nodes. A further node is tried only if the last one has raised it.
 */
final class PileUp {

    /** Of {@link UsualTime#RECENT_SECONDS}. The pile must grow in each: requests that have merely become longer make one step. */
    private static final int PERIODS = 4;

    /** A limit is forgotten after this time, since only another pile can show that it still holds. */
    private static final double MEMORY_SECONDS = 3_600;

    private Window period = Window.EMPTY;
    private Window first = Window.EMPTY;
    private Window growth = Window.EMPTY;
    private double onPurposeBefore;
    private int periods;
    private int replicas;
    private boolean isGrowing;

    /** The pile that the latest node was added for; null without one. */
    private @Nullable Window found;

    private int mostNodes;
    private double ratePerNode;
    private double ageSeconds;
    private double arrivalRate;

    /**
     * @param isExplained whether something else accounts for slow requests
     * @param usualSeconds of an unhindered request; after a rise of the load, the open requests grow for so long
     * @param onPurpose open requests that are meant to wait
     */
    void watch(Step step, boolean isExplained, double usualSeconds, double onPurpose) {
        onPurposeBefore = periods == 0 && period.seconds() == 0 ? onPurpose : onPurposeBefore;
        Window window = step.window();
        ageSeconds += window.seconds();
        arrivalRate -= Math.expm1(-window.seconds() / UsualTime.RECENT_SECONDS)
                * (window.arrivals() / window.seconds() - arrivalRate);
        if (ageSeconds > MEMORY_SECONDS) {
            found = null;
        }
        if (isExplained || step.to().replicas() != replicas || replicas == 0) {
            replicas = step.to().replicas();
            period = Window.EMPTY;
            periods = 0;
            isGrowing = false;
            return;
        }
        period = period.plus(window);
        if (period.seconds() >= Math.max(UsualTime.RECENT_SECONDS / PERIODS, usualSeconds)) {
            judge(onPurpose - onPurposeBefore);
            period = Window.EMPTY;
        }
    }

    private void judge(double moreOnPurpose) {
        ratePerNode = Math.max(ratePerNode, (period.answers() - period.chance()) / period.seconds() / replicas);
        if (period.unfinished() <= 0 || period.answers() == 0 || period.hasQueue()) {
            periods = 0;
            isGrowing = false;
            return;
        }
        first = periods == 0 ? period : first;
        growth = periods == 0 ? period : growth.plus(period);
        periods++;
        if (first.fellBelow(1, period)) {
            periods = 0; // the throughput follows the load
        }
        isGrowing =
                periods >= PERIODS && growth.unfinished() > growth.chance() && 2 * moreOnPurpose < growth.unfinished();
        if (isGrowing) {
            tryNode();
        }
    }

    private void tryNode() {
        ageSeconds = 0;
        if (found == null || replicas < mostNodes || found.fellBelow(1, growth)) {
            found = growth;
            mostNodes = replicas + 1;
            ratePerNode = growth.rate() / replicas;
        }
    }

    boolean isGrowing() {
        return isGrowing;
    }

    /** The nodes that the arrivals need at the limit that was found; 0 without one. */
    int leastNodes() {
        return found == null ? 0 : (int) Math.min(mostNodes, Math.ceil(arrivalRate / ratePerNode / ServerGauge.FULL));
    }
}
