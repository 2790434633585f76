package io.swell.controller.load.slots;

import io.swell.shared.id.ProcessId;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.load.Part;
import io.swell.shared.measure.ServerGauge;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How full the nodes of a server are, by their own reports. They replace slots: Swell does not limit a server's requests, and a node is
 * as full as the fullest of its threads, CPUs and connections. One thread only.
 */
public final class ServerNodes implements Capacity {

    /** Idle nodes report every 5 s. */
    private static final long EXPIRY_MICROS = 12_000_000;

    /** The time that a balancer may take to give a new node its share. */
    private static final long UNEVEN_MICROS = 30_000_000;

    private static final double IDLE = 0.4;

    /** Of each report, in a node's means. */
    private static final double WEIGHT = 0.2;

    private static final long NEVER = Long.MAX_VALUE;

    private static final class Node {
        final Silence silence = new Silence();
        ServerUse latest;
        long reportedMicros;
        double utilization;
        double cpu;

        /** The utilization and the running requests, of the seconds in which requests were answered. */
        double filled;

        double running;
        double queued;
        long queuesSinceMicros = NEVER;
        long idleSinceMicros = NEVER;

        Node(ServerUse first, long now) {
            reportedMicros = now;
            latest = first;
        }

        void take(ServerUse use, long now, double usualSeconds) {
            boolean hasAnswered = use.progress().answeredPerSecond() > 0;

            boolean computes = use.part() == Part.CPU && use.utilization() >= ServerGauge.FULL;
            if (hasAnswered || computes || use.due() < Silence.LEAST_CALLS) {
                silence.end();
            } else {
                silence.add((now - reportedMicros) / 1e6, Math.max(1, use.due() - use.queued()), usualSeconds);
            }
            latest = use;
            reportedMicros = now;
            utilization += WEIGHT * (use.utilization() - utilization);
            cpu += WEIGHT * (use.cpu() - cpu);
            if (hasAnswered) {
                filled += WEIGHT * (use.utilization() - filled);
                running += WEIGHT * (use.running() - running);
            }
            queued += WEIGHT * (use.queued() - queued);
            queuesSinceMicros =
                    queued >= 1 && utilization >= ServerGauge.FULL ? Math.min(queuesSinceMicros, now) : NEVER;
            // A node without a replica may be one that the balancer is not meant to use, such as a controller's.
            idleSinceMicros = use.hasReplica() && utilization < IDLE ? Math.min(idleSinceMicros, now) : NEVER;
        }
    }

    /**
     * The state of all nodes.
     *
     * @param busy nodes that the load fills
     * @param capacity running requests that fill a node; 0 until a request has run
     * @param fullest the part that is fullest on the fullest node
     * @param limit the part that sets {@code capacity}; unlike {@code fullest}, it stays when the load ends
     * @param curable share of the queue that more nodes would shorten
     * @param overloaded a node that has had a queue for a while, beside {@code idle} nodes
     * @param lacksConnections whether most of the queue waits for a database that accepts no further connection
     * @param stalledCalls at nodes that answer nothing; those nodes count in neither {@code busy} nor {@code curable}
     * @param stalled the report of a node that has answered nothing for a while
     */
    public record Summary(
            double busy,
            double capacity,
            double cpu,
            Part fullest,
            Part limit,
            double curable,
            Optional<ProcessId> overloaded,
            int idle,
            boolean lacksConnections,
            double stalledCalls,
            Optional<ServerUse> stalled) {}

    private final Map<ProcessId, Node> nodes = new HashMap<>();

    /** How much each part has lately filled nodes that had requests. In an idle JVM the CPU is always the fullest part. */
    private final Map<Part, Double> filledBy = new EnumMap<>(Part.class);

    /** The requests that have lately queued while each part was the fullest. */
    private final Map<Part, Double> queuedAt = new EnumMap<>(Part.class);

    private final MeasuredCalls calls;
    private final PileUp pileUp = new PileUp();
    private final ProvenCpu provenCpu = new ProvenCpu();

    /** Nodes count as idle until they report. A new controller may get their load first, and must not take it for full slots. */
    private Summary summary =
            new Summary(0, 0, 0, Part.UNKNOWN, Part.UNKNOWN, 1, Optional.empty(), 0, false, 0, Optional.empty());

    private final NewNodes newNodes = new NewNodes();
    private NewNodes.Excess cold = NewNodes.Excess.NONE;
    private EarlyRequests early = EarlyRequests.NONE;
    private boolean hasNews;
    private long latestMicros;
    private double capacity;
    private double startSeconds;
    private int slots = 1;

    ServerNodes(MeasuredCalls calls) {
        this.calls = calls;
    }

    public void take(ServerUse use, long nowMicros) {
        nodes.computeIfAbsent(use.process(), first -> new Node(use, nowMicros)).take(use, nowMicros, usualSeconds());
        newNodes.take(use, nowMicros);
        early = use.early().map(early::plus).orElse(early);
        if (use.running() + use.queued() > 0) {
            filledBy.replaceAll((part, sum) -> (1 - WEIGHT / nodes.size()) * sum);
            filledBy.merge(use.part(), use.utilization(), Double::sum);
            queuedAt.replaceAll((part, sum) -> (1 - WEIGHT / nodes.size()) * sum);
            queuedAt.merge(use.awaited() == Part.UNKNOWN ? use.part() : use.awaited(), use.queued(), Double::sum);
        }
        latestMicros = nowMicros;
        hasNews = true;
    }

    @Override
    public EarlyRequests takeEarly() {
        EarlyRequests taken = early;
        early = EarlyRequests.NONE;
        return taken;
    }

    @Override
    public void nodeGone(ProcessId node) {
        newNodes.forget(node);
    }

    /** In bursts, that need not be the part that is fullest on average. */
    @Override
    public Part causeOfWaits() {
        return queuedAt.entrySet().stream()
                .filter(each -> each.getValue() >= 1)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(summary().limit());
    }

    @Override
    public Map<String, Double> utilizations() {
        Map<String, Double> byAddress = new HashMap<>();
        nodes.forEach((process, node) -> byAddress.merge(process.address(), Math.min(1, node.utilization), Math::max));
        return byAddress;
    }

    public Summary summary() {
        if (hasNews) {
            hasNews = false;
            nodes.values().removeIf(node -> latestMicros - node.reportedMicros > EXPIRY_MICROS);

            cold = newNodes.excess(
                    nodes.values().stream()
                            .filter(node -> !node.silence.isStall())
                            .map(node -> node.latest)
                            .toList(),
                    latestMicros);
            summary = nodes.values().stream()
                    .max(Comparator.comparingDouble(node -> node.utilization))
                    .map(fullest -> sum(fullest, latestMicros))
                    .orElse(summary);
            observeUnknownSizes();
        }
        return summary;
    }

    private void observeUnknownSizes() {
        var used = nodes.values().stream()
                .filter(node -> node.latest.sizeUnknown())
                .filter(node ->
                        node.latest.hasReplica() || node.latest.progress().answeredPerSecond() > 0)
                .mapToDouble(node -> node.cpu)
                .summaryStatistics();
        provenCpu.observe((int) used.getCount(), used.getMax(), used.getSum(), latestMicros);
    }

    public boolean isSizeUnknown() {
        return nodes.values().stream().anyMatch(node -> node.latest.sizeUnknown());
    }

    @Override
    public int keptForUnknownSize() {
        summary();
        return provenCpu.leastNodes();
    }

    private Summary sum(Node fullest, long now) {
        double busy = 0;
        double meanBusy = 0;
        double running = 0;
        double cpu = 0;
        double queued = 0;
        double curable = 0;
        double refused = 0;
        double stalledCalls = 0;
        Optional<ServerUse> stalled = Optional.empty();
        int idle = 0;
        for (Node node : nodes.values()) {
            boolean isStalled = node.silence.isStall();
            busy += isStalled ? 0 : node.latest.utilization();
            stalledCalls += isStalled ? node.latest.running() + node.latest.queued() : 0;
            if (node.silence.isLastingStall()) {
                stalled = Optional.of(node.latest);
            }
            meanBusy += node.filled;
            running += node.running;
            cpu += node.latest.cpu();
            queued += node.latest.queued();
            curable += isStalled ? 0 : node.latest.curableQueue();
            refused += node.latest.queued() - node.latest.curableQueue();
            idle += node.idleSinceMicros <= now - UNEVEN_MICROS ? 1 : 0;
        }
        if (meanBusy > 0.001) {
            capacity = running / meanBusy;
        }
        if (Math.abs(capacity - slots) > 0.1 * slots) { // each change is sent to all nodes
            slots = (int) Math.max(1, Math.round(capacity));
        }
        boolean isUneven = idle > 0
                && !newNodes.isNew(fullest.latest, now)
                && !fullest.silence.isStall()
                && fullest.queuesSinceMicros <= now - UNEVEN_MICROS;
        return new Summary(
                busy,
                capacity,
                cpu,
                fullest.latest.part(),
                filledBy.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(Part.UNKNOWN),
                isUneven ? 0 : queued == 0 ? 1 : Math.max(0, curable - cold.queued()) / queued,
                isUneven ? Optional.of(fullest.latest.process()) : Optional.empty(),
                idle,
                refused > queued / 2,
                stalledCalls,
                stalled);
    }

    /** Load reports do not say where a request was late. It counts for the new nodes if one of them has by far the longest queue. */
    public void countLate(long allLate) {
        newNodes.countLate(allLate, longestQueue(true) > 2 * longestQueue(false), latestMicros);
    }

    private double longestQueue(boolean ofNew) {
        double longest = 0;
        for (Node node : nodes.values()) {
            if (newNodes.isNew(node.latest, latestMicros) == ofNew) {
                longest = Math.max(longest, node.queued);
            }
        }
        return longest;
    }

    /** Whether most late requests of the last hours were at new nodes. */
    public boolean needsSlowStart() {
        return newNodes.haveMostLateRequests();
    }

    /** The capacity as a whole number. */
    @Override
    public int present() {
        summary();
        return slots;
    }

    /** Requests that only wait for something else fill nothing. */
    @Override
    public Fullness fullness(double running, int replicas) {
        Summary all = summary();
        // When a burst begins, the capacity may still be that of a few cold requests.
        double each = Math.max(all.capacity(), running / Math.max(1, replicas));
        return new Fullness(all.busy() - cold.busy(), each > 0 ? each : MeasuredSlots.FIRST, all.curable());
    }

    @Override
    public Slowdown slowdown(int replicas) {
        if (summary().busy() >= ServerGauge.FULL * Math.max(1, replicas)) {
            return summary().fullest() == Part.CPU ? Slowdown.CPU : Slowdown.FULL_IN_JVM;
        }
        return pileUp.isGrowing() ? Slowdown.UNEXPLAINED : Slowdown.NONE;
    }

    /** All nodes together show a stall sooner than each of them does. */
    @Override
    public Part awaited() {
        return summary()
                .stalled()
                .or(() -> nodes.values().stream()
                        .map(node -> node.latest)
                        .max(Comparator.comparingDouble(use -> use.running() + use.queued())))
                .map(ServerUse::awaited)
                .orElse(Part.UNKNOWN);
    }

    @Override
    public void watch(Step step, Slowdown cause, boolean mayTry) {
        boolean isExplained = cause.compareTo(Slowdown.UNEXPLAINED) < 0 || stalledCalls() > 0;
        pileUp.watch(
                step, isExplained || areAllWaitingOnPurpose(), calls.usual().unhinderedSeconds(), onPurpose());
    }

    private double onPurpose() {
        return nodes.values().stream()
                .mapToDouble(node -> node.latest.progress().onPurpose())
                .sum();
    }

    @Override
    public boolean areAllWaitingOnPurpose() {
        return onPurpose() > 0
                && nodes.values().stream()
                                .mapToDouble(node -> node.latest.due())
                                .sum()
                        < Silence.LEAST_CALLS;
    }

    /** A controller that takes over in a stall has seen no answer, and assumes a second. */
    @Override
    public double usualSeconds() {
        double recent = calls.usual().recentSeconds();
        return Double.isFinite(recent) ? recent : 1;
    }

    @Override
    public double stalledCalls() {
        return summary().stalledCalls();
    }

    @Override
    public Optional<ProcessId> stalledNode() {
        return summary().stalled().map(ServerUse::process);
    }

    /** One node stands in for those that are stalled. */
    @Override
    public int withTrials(int needed) {
        boolean hasLostNode =
                summary().stalled().filter(node -> node.curableQueue() >= 1).isPresent();
        return Math.max(pileUp.leastNodes(), hasLostNode && mayCureStall() ? needed + 1 : needed);
    }

    @Override
    public boolean mayCureStall() {
        return !summary().lacksConnections();
    }

    @Override
    public double startSeconds() {
        startSeconds = nodes.values().stream()
                .mapToDouble(node -> node.latest.startSeconds())
                .filter(seconds -> seconds > 0)
                .average()
                .orElse(startSeconds);
        return startSeconds;
    }

    @Override
    public CallUse use() {
        return new CallUse(summary().cpu(), 0, 0, 0, 0);
    }
}
