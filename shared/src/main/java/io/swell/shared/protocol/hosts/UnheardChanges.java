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

    /** A report with more replicas takes the controller milliseconds to read. */
    static final int LARGE = 100;

    /** Intervals until each repetition of a large report. A new controller waits only three for a host's inventory. */
    private static final List<Integer> PATIENCE = List.of(1, 1, 2, 4);

    /** Sequence of each replica's last change, oldest first. */
    private final Map<ReplicaId, Long> changes = new LinkedHashMap<>();

    private long sequence = 1;
    private boolean sent;
    private long heard = HostReport.EVERYTHING;
    /** Sequence after which all changes are tracked. */
    private long forgotten = HostReport.EVERYTHING;

    /** Sequence of the large report that is not acknowledged; {@link HostReport#EVERYTHING} for none. */
    private long awaited = HostReport.EVERYTHING;

    private int repeats;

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

    /** The next report does not wait for an answer to the last one, as when another controller has taken over. */
    public void awaitNoAnswer() {
        awaited = HostReport.EVERYTHING;
    }

    /**
     * The present controller acknowledged the report of this sequence. Acknowledgements may arrive in any order.
     *
     * @param reportSequence {@link HostReport#EVERYTHING} if it has none
     */
    public void heard(long reportSequence) {
        if (reportSequence == HostReport.EVERYTHING) {
            tellEverything();
            awaitNoAnswer();
            return;
        }
        if (reportSequence >= awaited) {
            awaitNoAnswer();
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

    /** The report of {@link #send} had so many replicas. Returns after how many intervals it is to be repeated. */
    public int sent(int replicas) {
        boolean isLarge = replicas > LARGE;
        repeats = isLarge && awaitsAnswer() ? Math.min(PATIENCE.size() - 1, repeats + 1) : 0;
        awaited = isLarge ? sequence : HostReport.EVERYTHING;
        return PATIENCE.get(repeats);
    }

    /**
     * Whether further changes wait until the last report is acknowledged or repeated. Each report has all changes that are not
     * acknowledged, so a controller that is behind would otherwise read each of them again for every later one.
     */
    public boolean awaitsAnswer() {
        return awaited != HostReport.EVERYTHING;
    }

    /** Whether something has changed since the last report. */
    public boolean hasUnsent() {
        return !sent;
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
