package io.swell.controller.status.cure;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.controller.nodes.ConnectionBudget;
import io.swell.controller.nodes.ConnectionBudget.Open;
import io.swell.controller.nodes.ConnectionBudget.Rollout;
import io.swell.controller.status.cure.Remedy.UnprovenPool;
import io.swell.shared.load.Part;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the pools and heaps of one deployment show: now, and at the last day's peak. */
final class CaseBook {

    /** What the next controller gets. */
    record Saved(
            int connectionsOfNode,
            List<Peak> peaks,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, UsualRoutes.Usual> routes) {}

    final RecentPools pools = new RecentPools();
    final UsualRoutes routes = new UsualRoutes();

    private final DayPeaks peaks = new DayPeaks();
    private Optional<Peak> present = Optional.empty();
    private double callsOfNode = Double.POSITIVE_INFINITY;
    private Open connections = Open.ofEach(0);

    void step(Situation now, Rollout rollout, long nowMillis) {
        pools.step(now);
        callsOfNode = pools.callsOfNode();
        connections = pools.connections().orElse(Open.ofEach(connections.most()));
        ConnectionBudget budget =
                new ConnectionBudget(connections, now.config().autoscaling().maxConnections(), rollout);
        Optional<PoolCure> ofPools = pools.means().map(means -> new PoolCure(pools, means, now, budget, nowMillis));
        Optional<Peak> found = now.limit() == Part.HEAP
                ? HeapCure.find(now, pools.means().map(all -> new Peak.Demand("", all.perSecond())), nowMillis)
                : ofPools.flatMap(PoolCure::find).filter(peak -> !pools.isResized(peak.key(), peak.size()));
        peaks.expire(
                peak -> isFollowed(peak, now) || (found.filter(peak::isLike).isEmpty() && isRefuted(peak, ofPools)),
                nowMillis);
        present = found.map(this::keep)
                .filter(peak -> now.limit() == Part.HEAP
                        || peak.remedy().part() == Part.DATABASE
                        || ofPools.orElseThrow().hasWaiters());
    }

    private boolean isFollowed(Peak peak, Situation now) {
        return switch (peak.remedy().part()) {
            case HEAP ->
                now.mostPaused()
                        .filter(host -> host.maxHeapMib() > 1.1 * peak.size())
                        .isPresent();
            case DATABASE -> false;
            default -> pools.isResized(peak.key(), peak.size());
        };
    }

    /**
     * A finding is withdrawn before its day is over if its main route's rate has been served in time, or if the
     * database has borne that load.
     */
    private boolean isRefuted(Peak peak, Optional<PoolCure> ofPools) {
        return peak.demand().filter(pools::hasServed).isPresent()
                || (peak.remedy().part() == Part.DATABASE
                        && ofPools.filter(cure -> cure.refutes(peak)).isPresent());
    }

    /** Returns what to show for the present waits. An earlier peak may raise a size or withhold it, but never names their cause. */
    private Peak keep(Peak found) {
        if (found.load() == 0) {
            // A leak that begins looks like a small pool.
            peaks.expire(
                    peak -> found.remedy() instanceof Remedy.Leak && peak.key().equals(found.key()), found.atMillis());
            return found;
        }
        Peak highest = peaks.add(found);
        if (peaks.isWithheld(highest) && found.remedy() instanceof Remedy.LargerPools larger) {
            return found.withPassing(
                    new UnprovenPool(larger.part(), found.key(), UnprovenPool.Doubt.DATABASE_WAS_FULL, larger.held()));
        }
        return highest.remedy().settings().isEmpty() ? found : highest;
    }

    double callsOfNode() {
        return callsOfNode;
    }

    Optional<Peak> present() {
        return present;
    }

    List<Peak> ofLastDay() {
        return peaks.highest().stream().filter(peak -> !peaks.isWithheld(peak)).toList();
    }

    /** Those of one node stay known while none runs. */
    Open connections() {
        return connections;
    }

    Saved saved() {
        return new Saved(connections.most(), peaks.highest(), routes.saved());
    }

    static CaseBook of(Saved saved) {
        CaseBook book = new CaseBook();
        book.connections = Open.ofEach(saved.connectionsOfNode());
        book.routes.restore(saved.routes());
        saved.peaks().forEach(book.peaks::add);
        return book;
    }
}
