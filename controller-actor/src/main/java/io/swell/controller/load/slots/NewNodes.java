package io.swell.controller.load.slots;

import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares a server's new nodes with its warm ones. A load balancer may give a cold JVM its full share, which fills it and makes a queue
 * there. That is no load: a further node would come too late for it, and be cold too. One thread only.
 */
public final class NewNodes {

    /** From its first request. Spring with JPA needs two minutes on one CPU ({@code bench/web/run warm-up}), and then has a queue left. */
    public static final int NEW_MINUTES = 3;

    /** A node that reports so soon after the first one is older than this controller. */
    private static final long FOUND_MICROS = 10_000_000;

    /** Nodes that answer fewer requests a second are no measure for others. */
    private static final double FEW_ANSWERS = 1;

    private static final double MEMORY_MICROS = 3_600e6;

    /** Fewer late requests are not worth a change of the load balancer. */
    private static final double NOTABLE_LATE = 100;

    /** What new nodes have beyond warm ones: nodes that are filled, and requests that wait. */
    record Excess(double busy, double queued) {
        static final Excess NONE = new Excess(0, 0);
    }

    /** {@link Long#MAX_VALUE} until a new node has had a request. */
    private final Map<ProcessId, Long> warmAtMicros = new HashMap<>();

    private long foundUntilMicros = Long.MAX_VALUE;
    private long lateBefore;
    private long fadedMicros;
    private double lateAtNew;
    private double lateElsewhere;

    void take(ServerUse use, long now) {
        foundUntilMicros = Math.min(foundUntilMicros, now + FOUND_MICROS);
        long warmAt = use.running() > 0 ? now + NEW_MINUTES * 60_000_000L : Long.MAX_VALUE;
        warmAtMicros.merge(use.process(), now < foundUntilMicros ? now : warmAt, Math::min);
    }

    /** Only for a node that has left the cluster. One that is silent for a while returns as warm as it was. */
    void forget(ProcessId node) {
        warmAtMicros.remove(node);
    }

    boolean isNew(ServerUse use, long now) {
        return now < warmAtMicros.getOrDefault(use.process(), now);
    }

    /** @param allLate the total of the load reports */
    void countLate(long allLate, boolean areAtNew, long now) {
        double kept = Math.exp(Math.min(0, fadedMicros - now) / MEMORY_MICROS);
        long more = Math.max(0, allLate - lateBefore);
        lateAtNew = kept * lateAtNew + (areAtNew ? more : 0);
        lateElsewhere = kept * lateElsewhere + (areAtNew ? 0 : more);
        lateBefore = allLate;
        fadedMicros = now;
    }

    boolean haveMostLateRequests() {
        return lateAtNew > Math.max(NOTABLE_LATE, lateElsewhere);
    }

    /** @param latest the report of each node that is not stalled */
    Excess excess(List<ServerUse> latest, long now) {
        int warm = 0;
        double warmBusy = 0;
        double warmQueued = 0;
        double warmAnswers = 0;
        for (ServerUse use : latest) {
            if (!isNew(use, now) && use.running() > 0) {
                warm++;
                warmBusy += use.utilization();
                warmQueued += use.curableQueue();
                warmAnswers += use.progress().answeredPerSecond();
            }
        }
        if (warmAnswers < FEW_ANSWERS) {
            return Excess.NONE;
        }
        double busy = 0;
        double queued = 0;
        for (ServerUse use : latest) {
            if (isNew(use, now)) {
                busy += use.utilization() - use.progress().answeredPerSecond() * warmBusy / warmAnswers;
                queued += use.curableQueue() - warmQueued / warm;
            }
        }
        return new Excess(Math.max(0, busy), Math.max(0, queued));
    }
}
