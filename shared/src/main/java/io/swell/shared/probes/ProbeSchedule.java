package io.swell.shared.probes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Decides which nodes this JVM probes, and which of them are silent.
 *
 * <p>It watches the nodes that have its calls, a few that had calls lately, and those that the cluster reports as unreachable. A node
 * that answers calls needs no probe. So an idle JVM sends none, and a busy one no more than it has open calls, however large the cluster is.
 *
 * <p>Time is counted in ticks, so a pause of this JVM makes no other node silent.
 *
 * @param <N> an address
 */
final class ProbeSchedule<N> {

    static final Duration TICK = Duration.ofMillis(200);

    /** Ticks without an answer after which a node is probed. */
    private static final int QUIET = 2;

    /** The same for silent. A silent node is probed at this interval. */
    private static final int SILENT = 5;

    /** A node stays watched for 30 s after its last call. Otherwise, only a lost call could show that it has died. */
    private static final int LINGER = 150;

    /** With more watched nodes than this, none lingers. */
    static final int MOST_LINGERING = 8;

    private static final class Watch {
        final NodeTraffic traffic;
        NodeState state = NodeState.REACHABLE;
        boolean isReported;
        boolean isRefused;
        int quietTicks;
        int unusedTicks;

        Watch(NodeTraffic traffic) {
            this.traffic = traffic;
        }
    }

    private final Map<N, Watch> watches = new HashMap<>();
    private final BiConsumer<N, NodeState> changed;

    ProbeSchedule(BiConsumer<N, NodeState> changed) {
        this.changed = changed;
    }

    /** The node has got a call. */
    void watch(N node, NodeTraffic traffic) {
        watches.computeIfAbsent(node, first -> new Watch(traffic));
    }

    /** Notes whether any member reports the node as unreachable. That may concern a link which this JVM does not use. */
    void reported(N node, NodeTraffic traffic, boolean isReported) {
        Watch watch = watches.computeIfAbsent(node, first -> new Watch(traffic));
        watch.isReported = isReported;
        update(node, watch);
    }

    /** The node has answered a probe. */
    void answered(N node) {
        Watch watch = watches.get(node);
        if (watch != null) {
            watch.quietTicks = 0;
            update(node, watch);
        }
    }

    /** Whether the node's port should be tried, at a tick at which the node is probed. */
    boolean mayBeDead(N node) {
        Watch watch = watches.get(node);
        return watch != null && watch.state != NodeState.REACHABLE && !watch.isRefused;
    }

    /** The node's port has refused a connection. */
    void refused(N node) {
        Watch watch = watches.get(node);
        if (watch != null) {
            watch.isRefused = true;
            update(node, watch);
        }
    }

    void removed(N node) {
        Watch watch = watches.remove(node);
        if (watch != null) {
            watch.traffic.unwatch();
        }
        changed.accept(node, NodeState.REMOVED);
    }

    /** Returns the nodes to probe now. */
    List<N> tick() {
        List<N> due = new ArrayList<>();
        for (Iterator<Map.Entry<N, Watch>> all = watches.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<N, Watch> entry = all.next();
            Watch watch = entry.getValue();
            watch.quietTicks = watch.traffic.takeAnswered() ? 0 : watch.quietTicks + 1;
            watch.unusedTicks = watch.traffic.takeUsed() ? 0 : watch.unusedTicks + 1;
            update(entry.getKey(), watch);
            if (isNeedless(watch) && watch.traffic.unwatch()) {
                all.remove();
            } else if (watch.quietTicks >= QUIET && (watch.quietTicks < SILENT || watch.quietTicks % SILENT == 0)) {
                due.add(entry.getKey());
            }
        }
        return due;
    }

    private boolean isNeedless(Watch watch) {
        return watch.state == NodeState.REACHABLE
                && !watch.isReported
                && watch.unusedTicks > (watches.size() > MOST_LINGERING ? 0 : LINGER);
    }

    private void update(N node, Watch watch) {
        watch.isRefused &= watch.quietTicks >= SILENT;
        NodeState silent =
                watch.isRefused ? NodeState.DEAD : watch.isReported ? NodeState.UNREACHABLE : NodeState.SILENT;
        NodeState state = watch.quietTicks < SILENT ? NodeState.REACHABLE : silent;
        if (state != watch.state) {
            watch.state = state;
            changed.accept(node, state);
        }
    }

    /** Whether no tick is needed until a node is watched again. */
    boolean isIdle() {
        return watches.isEmpty();
    }

    /** Names each node that does not answer. */
    void forEachSilent(BiConsumer<N, NodeState> action) {
        watches.forEach((node, watch) -> {
            if (watch.state != NodeState.REACHABLE) {
                action.accept(node, watch.state);
            }
        });
    }
}
