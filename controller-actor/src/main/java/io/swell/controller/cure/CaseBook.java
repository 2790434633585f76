package io.swell.controller.cure;

import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.HostUse;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What the pools and heaps of one deployment show: now, and at the last day's peak. */
final class CaseBook {

    final RecentPools pools = new RecentPools();
    private final DayPeaks peaks = new DayPeaks();
    private Optional<Diagnosis> present = Optional.empty();
    private int connectionsOfNode;

    /** @param mostPaused of its hosts */
    void step(RecentPools.Counters counters, Situation situation, Optional<HostUse> mostPaused, long nowMillis) {
        pools.step(counters);
        int reported = pools.connectionsOfNode();
        connectionsOfNode = reported > 0 ? reported : connectionsOfNode;
        Optional<PoolCure> ofPools = pools.means().map(means -> new PoolCure(pools, means, situation));
        peaks.expire(
                peak -> switch (peak.diagnosis().cause()) {
                    case HEAP ->
                        mostPaused
                                .filter(host -> host.maxHeapMib() > 1.1 * peak.size())
                                .isPresent();
                    case DATABASE -> ofPools.filter(now -> now.refutes(peak)).isPresent();
                    default -> pools.isResized(peak.key(), peak.size());
                },
                nowMillis);
        if (situation.cause() == Part.HEAP) {
            present = mostPaused
                    .filter(any -> situation.isLate())
                    .flatMap(host -> HeapCure.find(host, situation.nodes()))
                    .map(found -> keep(found, nowMillis));
        } else {
            present = ofPools.flatMap(PoolCure::find)
                    .filter(found -> !pools.isResized(found.key(), found.size()))
                    .map(found -> keep(found, nowMillis))
                    .filter(found -> found.cause() == Part.DATABASE
                            || ofPools.orElseThrow().hasWaiters());
        }
    }

    /** Returns the diagnosis to show for the present waits: a size must suffice for the peak. */
    private Diagnosis keep(Peak found, long nowMillis) {
        if (found.load() == 0) {
            // A leak that begins looks like a small pool.
            boolean leaks = found.diagnosis().byNodes() == Diagnosis.Relief.UNLIKELY;
            peaks.expire(peak -> leaks && peak.key().equals(found.key()), nowMillis);
            return found.diagnosis();
        }
        Diagnosis highest = peaks.add(found, nowMillis).diagnosis();
        return ofLastDay().contains(highest) ? highest : ofLastDay().get(0);
    }

    Optional<Diagnosis> present() {
        return present;
    }

    List<Diagnosis> ofLastDay() {
        return peaks.diagnoses();
    }

    /** It stays known while no node runs. */
    int connectionsOfNode() {
        return connectionsOfNode;
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(connectionsOfNode);
        peaks.write(out);
    }

    static CaseBook read(DataInputStream in) throws IOException {
        CaseBook book = new CaseBook();
        book.connectionsOfNode = in.readInt();
        book.peaks.read(in);
        return book;
    }
}
