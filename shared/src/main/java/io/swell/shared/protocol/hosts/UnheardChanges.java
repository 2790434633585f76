package io.swell.shared.protocol.hosts;

import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks which replicas of a host are new, have changed or have ended since the last acknowledged report, and numbers
 * the reports. Only the ids are kept, since a report contains present states. One thread only.
 *
 * <p>A whole inventory of hundreds of replicas at each change would take half of the controller's busiest threads.
 */
public final class UnheardChanges {

    /** Most changes that are tracked: with more, the host sends an inventory. */
    static final int MOST = 4_096;

    /** Sequence of each replica's last change, oldest first. */
    private final Map<ReplicaId, Long> changes = new LinkedHashMap<>();

    private long sequence = 1;
    private boolean sent;
    private long heard = HostReport.EVERYTHING;
    /** Sequence after which all changes are tracked. */
    private long forgotten = HostReport.EVERYTHING;

    /** The host itself changed. */
    public void changed() {
        if (sent) {
            sequence++;
            sent = false;
        }
    }

    /** The replica is new, has changed or has ended. */
    public void changed(ReplicaId replica) {
        changed();
        changes.remove(replica);
        changes.put(replica, sequence);
        if (changes.size() > MOST) {
            changes.clear();
            forgotten = sequence;
        }
    }

    /** The controller has introduced itself: it may have no report. */
    public void tellEverything() {
        heard = HostReport.EVERYTHING;
    }

    /**
     * The present controller acknowledged the report of this sequence. Acknowledgements may arrive in any order.
     *
     * @param reportSequence {@link HostReport#EVERYTHING} if it has none
     */
    public void heard(long reportSequence) {
        if (reportSequence == HostReport.EVERYTHING) {
            tellEverything();
            return;
        }
        heard = Math.max(heard, reportSequence);
        forgotten = Math.max(forgotten, heard);
        Iterator<Long> oldest = changes.values().iterator();
        while (oldest.hasNext() && oldest.next() <= heard) {
            oldest.remove();
        }
    }

    /** Whether there are changes that are not acknowledged. */
    public boolean isPending() {
        return heard < sequence;
    }

    /** The sequence of the report that has the latest change. */
    public long sequence() {
        return sequence;
    }

    /** The sequence of a report that is sent now; the same as before if nothing has changed. */
    public long send() {
        sent = true;
        return sequence;
    }

    /** The base of the next report; {@link HostReport#EVERYTHING} for none. */
    public long base() {
        return heard < forgotten ? HostReport.EVERYTHING : heard;
    }

    /** Replicas that are new, have changed or have ended since the base. */
    public List<ReplicaId> sinceBase() {
        return List.copyOf(changes.keySet());
    }
}
