package io.swell.controller.slots;

import io.swell.shared.id.ProcessId;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.Comparator;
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

    private static final double FULL = 0.9;
    private static final double IDLE = 0.4;

    /** Of each report, in a node's means. */
    private static final double WEIGHT = 0.2;

    private static final long NEVER = Long.MAX_VALUE;

    private static final class Node {
        ServerUse latest;
        long reportedMicros;
        double utilization;
        double running;
        double queued;
        long queuesSinceMicros = NEVER;
        long idleSinceMicros = NEVER;

        Node(ServerUse first) {
            latest = first;
        }

        void take(ServerUse use, long now) {
            latest = use;
            reportedMicros = now;
            utilization += WEIGHT * (use.utilization() - utilization);
            running += WEIGHT * (use.running() - running);
            queued += WEIGHT * (use.queued() - queued);
            queuesSinceMicros = queued >= 1 && utilization >= FULL ? Math.min(queuesSinceMicros, now) : NEVER;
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
     * @param curable share of the queue that more nodes would shorten
     * @param overloaded a node that has had a queue for a while, beside {@code idle} nodes
     */
    public record Summary(
            double busy,
            double capacity,
            double cpu,
            Part fullest,
            double curable,
            Optional<ProcessId> overloaded,
            int idle) {}

    private final Map<ProcessId, Node> nodes = new HashMap<>();
    private final MeasuredCalls calls;

    /** Nodes count as idle until they report. A new controller may get their load first, and must not take it for full slots. */
    private Summary summary = new Summary(0, 0, 0, Part.UNKNOWN, 1, Optional.empty(), 0);

    private boolean hasNews;
    private long latestMicros;
    private double capacity;
    private int slots = 1;

    ServerNodes(MeasuredCalls calls) {
        this.calls = calls;
    }

    public void take(ServerUse use, long nowMicros) {
        nodes.computeIfAbsent(use.process(), first -> new Node(use)).take(use, nowMicros);
        latestMicros = nowMicros;
        hasNews = true;
    }

    public Summary summary() {
        if (hasNews) {
            hasNews = false;
            nodes.values().removeIf(node -> latestMicros - node.reportedMicros > EXPIRY_MICROS);
            summary = nodes.values().stream()
                    .max(Comparator.comparingDouble(node -> node.utilization))
                    .map(fullest -> sum(fullest, latestMicros))
                    .orElse(summary);
        }
        return summary;
    }

    private Summary sum(Node fullest, long now) {
        double busy = 0;
        double meanBusy = 0;
        double running = 0;
        double cpu = 0;
        double queued = 0;
        double curable = 0;
        int idle = 0;
        for (Node node : nodes.values()) {
            busy += node.latest.utilization();
            meanBusy += node.utilization;
            running += node.running;
            cpu += node.latest.cpu();
            queued += node.latest.queued();
            curable += node.latest.curableQueue();
            idle += node.idleSinceMicros <= now - UNEVEN_MICROS ? 1 : 0;
        }
        if (meanBusy > 0.001) {
            capacity = running / meanBusy;
        }
        if (Math.abs(capacity - slots) > 0.1 * slots) { // each change is sent to all nodes
            slots = (int) Math.max(1, Math.round(capacity));
        }
        boolean isUneven = idle > 0 && fullest.queuesSinceMicros <= now - UNEVEN_MICROS;
        return new Summary(
                busy,
                capacity,
                cpu,
                fullest.latest.part(),
                isUneven ? 0 : queued == 0 ? 1 : curable / queued,
                isUneven ? Optional.of(fullest.latest.process()) : Optional.empty(),
                idle);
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
        return new Fullness(
                (1 - calls.coldShare()) * all.busy(),
                all.fullest(),
                each > 0 ? each : MeasuredSlots.FIRST,
                all.curable());
    }

    @Override
    public CallUse use() {
        return new CallUse(summary().cpu(), 0, 0, 0, 0);
    }
}
