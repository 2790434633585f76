package io.swell.shared.balancing;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What one calling process knows about the CPU load of nodes, from the answers of all deployments. A load of 1 fills a node's CPUs.
 *
 * <pre>
 * expected load = the node's latest report, fading to the mean of all reports + 0.25 for each call sent there since
 * </pre>
 *
 * Thread-safe without locks. Of two simultaneous reports one may be lost, which the next one makes up for. Times are nanoseconds.
 */
public final class NodeLoads {

    /** In an answer that does not tell the load. */
    public static final int NO_REPORT = 0;

    /** A call that computes for less gains nothing from an idler node, and its answer is not worth further bytes. */
    private static final double LEAST_CPU_SECONDS = 0.001;

    /**
     * Far more than most calls weigh, since other callers have had the same report and send calls too. With its true weight, all of them
     * would rush to the same node. It also turns calls away from a node that has stopped answering.
     */
    private static final double LOAD_OF_SENT_CALL = 0.25;

    /** At this age a report counts half. */
    private static final double HALF_TRUST_NANOS = 2e9;

    /** A node without a younger report keeps one call, or one that was once full might never get the chance to correct that. */
    private static final long STALE_NANOS = 10_000_000_000L;

    private static final double REPORTS_IN_MEAN = 20;

    /** Below this load, calls hardly wait for a CPU. */
    private static final double BUSY = 0.3;

    private static final int HIGHEST_PERCENT = 400;

    /** One node. */
    final class Node {
        private final AtomicInteger sentSince = new AtomicInteger();

        /** 0 before its first report. */
        private volatile double reported;

        private volatile long reportedNanos;

        void sent() {
            sentSince.incrementAndGet();
        }

        void ended() {
            sentSince.updateAndGet(calls -> Math.max(0, calls - 1));
        }

        void reported(int percent, long nowNanos) {
            double load = percent / 100.0;
            double earlier = mean;
            mean = earlier == 0 ? load : earlier + (load - earlier) / REPORTS_IN_MEAN;
            reportedNanos = nowNanos;
            reported = load;
            sentSince.set(0);
        }

        boolean mayBeBusy(long nowNanos) {
            boolean needsProbe = (reported == 0 || nowNanos - reportedNanos > STALE_NANOS) && sentSince.get() == 0;
            return !needsProbe && (reported > BUSY || mean > BUSY);
        }

        double expected(long nowNanos) {
            double latest = reported;
            double usual = mean;
            double trust =
                    latest == 0 ? 0 : HALF_TRUST_NANOS / (HALF_TRUST_NANOS + Math.max(0, nowNanos - reportedNanos));
            return usual + trust * (latest - usual) + LOAD_OF_SENT_CALL * sentSince.get();
        }
    }

    private final Map<Object, Node> nodes = new WeakHashMap<>();
    private volatile double mean;

    /** Whether answers have a report if their calls usually compute for so long. */
    public static boolean isWorthAReport(double cpuSeconds) {
        return cpuSeconds >= LEAST_CPU_SECONDS;
    }

    /** The report of a node whose work needs so many CPUs, in percent. */
    public static int report(double neededCpus, double cpus) {
        return Math.clamp(Math.round(100 * neededCpus / cpus), 1, HIGHEST_PERCENT);
    }

    /** For a new replica. All replicas of a node must give the same object, and the node is remembered while that is in use. */
    public synchronized Destination newReplicaOn(Object node) {
        return new Destination(nodes.computeIfAbsent(node, first -> new Node()));
    }
}
