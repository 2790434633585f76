package io.swell.controller.cure;

import io.swell.controller.cure.Remedy.UnprovenPool;
import io.swell.shared.load.Part;
import java.util.List;
import java.util.Optional;

/** What the pools and heaps of one deployment show: now, and at the last day's peak. */
final class CaseBook {

    /** What the next controller gets. */
    record Saved(int connectionsOfNode, List<Peak> peaks) {}

    final RecentPools pools = new RecentPools();

    private final DayPeaks peaks = new DayPeaks();
    private Optional<Peak> present = Optional.empty();
    private int connectionsOfNode;

    void step(Situation now, long nowMillis) {
        pools.step(now.counters());
        int reported = pools.connectionsOfNode();
        connectionsOfNode = reported > 0 ? reported : connectionsOfNode;
        Optional<PoolCure> ofPools = pools.means().map(means -> new PoolCure(pools, means, now, nowMillis));
        peaks.expire(
                peak -> switch (peak.remedy().part()) {
                    case HEAP ->
                        now.mostPaused()
                                .filter(host -> host.maxHeapMib() > 1.1 * peak.size())
                                .isPresent();
                    case DATABASE -> ofPools.filter(cure -> cure.refutes(peak)).isPresent();
                    default -> pools.isResized(peak.key(), peak.size());
                },
                nowMillis);
        if (now.limit() == Part.HEAP) {
            present = HeapCure.find(now, nowMillis).map(this::keep);
        } else {
            present = ofPools.flatMap(PoolCure::find)
                    .filter(found -> !pools.isResized(found.key(), found.size()))
                    .map(this::keep)
                    .filter(found -> found.remedy().part() == Part.DATABASE
                            || ofPools.orElseThrow().hasWaiters());
        }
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

    Optional<Peak> present() {
        return present;
    }

    List<Peak> ofLastDay() {
        return peaks.highest().stream().filter(peak -> !peaks.isWithheld(peak)).toList();
    }

    /** It stays known while no node runs. */
    int connectionsOfNode() {
        return connectionsOfNode;
    }

    Saved saved() {
        return new Saved(connectionsOfNode, peaks.highest());
    }

    static CaseBook of(Saved saved) {
        CaseBook book = new CaseBook();
        book.connectionsOfNode = saved.connectionsOfNode();
        saved.peaks().forEach(book.peaks::add);
        return book;
    }
}
