package io.swell.shared.load;

import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the calls between the deployments of one JVM and their callees. An edge without calls takes no memory and no time. Thread-safe. */
public final class EdgeMeter {

    public record Edge(DeploymentId caller, DeploymentId callee) {}

    private static final class Counts {
        long calls;
        long ends;
        long openNanos;
        long waitedNanos;
        int open;
        long changedNanos;

        Counts(long nowNanos) {
            changedNanos = nowNanos;
        }

        /** Threads read the clock before they get here, so it may seem to go back. */
        Counts at(long nowNanos) {
            long passed = Math.max(0, nowNanos - changedNanos);
            openNanos += open * passed;
            changedNanos += passed;
            return this;
        }
    }

    /** Counts are used only inside {@code compute}, which locks their entry. */
    private final Map<Edge, Counts> edges = new ConcurrentHashMap<>();

    /** Counts a call. If a request waits for it, {@link #ended} must follow. */
    public void began(Edge edge, boolean isAwaited, long nowNanos) {
        began(edge, isAwaited, nowNanos, 1);
    }

    public void began(Edge edge, boolean isAwaited, long nowNanos, int calls) {
        edges.compute(edge, (same, known) -> {
            Counts counts = known == null ? new Counts(nowNanos) : known.at(nowNanos);
            counts.calls += calls;
            counts.open += isAwaited ? calls : 0;
            return counts;
        });
    }

    public void ended(Edge edge, long waitedNanos, long nowNanos) {
        ended(edge, waitedNanos, nowNanos, 1);
    }

    /** Each of the calls has waited so long. */
    public void ended(Edge edge, long waitedNanos, long nowNanos, int calls) {
        edges.computeIfPresent(edge, (same, counts) -> {
            counts.at(nowNanos).open -= calls;
            counts.ends += calls;
            counts.waitedNanos += calls * waitedNanos;
            return counts;
        });
    }

    /** The edges that have had calls since the last time. */
    public List<EdgeUse> take(long nowNanos) {
        List<EdgeUse> taken = new ArrayList<>();
        for (Edge edge : edges.keySet()) {
            edges.computeIfPresent(edge, (same, counts) -> {
                counts.at(nowNanos);
                taken.add(new EdgeUse(
                        edge.caller(),
                        edge.callee(),
                        counts.calls,
                        counts.ends,
                        counts.openNanos / 1_000,
                        counts.waitedNanos / 1_000));
                Counts next = new Counts(counts.changedNanos);
                next.open = counts.open;
                return next.open == 0 ? null : next;
            });
        }
        return taken;
    }
}
