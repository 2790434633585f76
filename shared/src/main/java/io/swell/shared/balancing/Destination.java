package io.swell.shared.balancing;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/**
 * A replica as one calling process sees it, for moving calls from busy nodes to idler ones
 * (docs/development/adr/0040-routing-by-two-choices.md).
 *
 * <p>A node may be idle because its replica fails quickly, or waits for a lock or a connection. So a call moves only to a replica that has
 * lately done about as well as the first choice. Thread-safe in the way of {@link NodeLoads}.
 */
public final class Destination {

    /** The replicas of a deployment, by index. */
    public interface Candidates {
        int size();

        Destination get(int index);

        /** Whether the call may go there now. Never if it warms up: its node is idle because it is spared. */
        boolean fits(int index);

        /** The calls of this process there. */
        int calls(int index);
    }

    /** The first choice stands. */
    public static final int STAY = -1;

    /** Bounds the time of a choice. */
    private static final int MOST_COMPARED = 32;

    private static final double CALLS_IN_MEAN = 8;

    /** Means of so few calls often differ by less. */
    private static final double SLOWER = 1.5;

    /** One failure exceeds this share until seven calls have succeeded. */
    private static final double MORE_FAILURES = 0.05;

    /** With so many calls since its last answer it may hang, though its neighbours still report an idle node. */
    private static final int MOST_UNANSWERED = 4;

    private final NodeLoads.Node node;
    private final AtomicInteger unanswered = new AtomicInteger();

    /** Whether its latest answer had a report. Those of light calls have none. */
    private volatile boolean reports = true;

    /** 0 before its first answer. */
    private volatile double meanNanos;

    private volatile double failedShare;

    Destination(NodeLoads.Node node) {
        this.node = node;
    }

    /** A call has taken one of its slots. */
    public void sent() {
        if (reports) {
            node.sent();
            unanswered.incrementAndGet();
        }
    }

    /** A call has released its slot, with or without an answer. */
    public void ended() {
        if (reports) {
            node.ended();
            unanswered.updateAndGet(calls -> Math.max(0, calls - 1));
        }
    }

    /** A call has succeeded there, and its answer had this {@linkplain NodeLoads#report report}. */
    public void answered(int nodeLoad, long tookNanos, long nowNanos) {
        boolean hasReport = nodeLoad > NodeLoads.NO_REPORT;
        if (hasReport != reports) {
            reports = hasReport;
        }
        if (hasReport) {
            node.reported(nodeLoad, nowNanos);
            double took = (double) tookNanos;
            double earlier = meanNanos;
            meanNanos = earlier == 0 ? took : earlier + (took - earlier) / CALLS_IN_MEAN;
            countOutcome(0);
            unanswered.set(0);
        }
    }

    /** A call has failed or timed out there, or its hedge was answered first. */
    public void failed() {
        countOutcome(1);
    }

    private void countOutcome(double failed) {
        double earlier = failedShare;
        failedShare = earlier + (failed - earlier) / CALLS_IN_MEAN;
    }

    /** Whether it is worth looking for an {@link #idlerAmong idler} node. */
    public boolean mayBeBusy(long nowNanos) {
        return reports && node.mayBeBusy(nowNanos);
    }

    /** The index of the replica with the fewest calls on the idlest node, or {@link #STAY} if no node is idler than this one's. */
    public int idlerAmong(Candidates replicas, long nowNanos, RandomGenerator random) {
        int size = replicas.size();
        int best = STAY;
        double least = node.expected(nowNanos);
        int index = random.nextInt(size);
        for (int left = Math.min(size, MOST_COMPARED); left > 0; left--) {
            index = index + 1 < size ? index + 1 : 0;
            Destination other = replicas.get(index);
            double load = other.node.expected(nowNanos);
            boolean isBetter =
                    load < least || (load == least && best != STAY && replicas.calls(index) < replicas.calls(best));
            if (isBetter && other.doesAsWellAs(this) && replicas.fits(index)) {
                best = index;
                least = load;
            }
        }
        return best;
    }

    private boolean doesAsWellAs(Destination first) {
        return reports
                && unanswered.get() < MOST_UNANSWERED
                && failedShare <= first.failedShare + MORE_FAILURES
                && meanNanos <= SLOWER * first.meanNanos;
    }
}
