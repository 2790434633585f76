package io.swell.controller.cure;

import io.swell.shared.id.ProcessId;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.PoolReading.OfPool;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pools of one deployment on all its nodes, over the last 20 s. */
final class RecentPools {

    private static final int STEPS = 10;

    /** After this time without a reading, a node is idle; after the next, it is gone. */
    private static final long IDLE_MICROS = 3 * PoolReading.SECONDS * 1_000_000L;

    private static final long GONE_MICROS = 3 * PoolReading.IDLE_SECONDS * 1_000_000L;

    /** A larger backlog has come at once, and is no lasting load. */
    private static final double MOST_OVERLOAD = 4;

    /**
     * The means of all steps.
     *
     * @param perSecond requests that came
     * @param overload how many times as many requests came as ended
     * @param cpu nodes whose CPUs the load filled
     */
    record Means(double seconds, double perSecond, double overload, double queued, double cpu, List<PoolLoad> pools) {}

    private record Latest(PoolReading reading, long atMicros) {}

    private record Moment(RequestCounters counters, double cpu, List<PoolLoad> pools) {}

    private final Map<ProcessId, Latest> nodes = new HashMap<>();
    private final Deque<Moment> steps = new ArrayDeque<>();
    private final Map<String, HoldTimes> times = new HashMap<>();

    void take(ProcessId node, PoolReading reading, long nowMicros) {
        nodes.put(node, new Latest(reading, nowMicros));
    }

    void forget(ProcessId node) {
        nodes.remove(node);
    }

    void step(RequestCounters now) {
        nodes.values().removeIf(node -> now.atMicros() - node.atMicros() > GONE_MICROS);
        List<PoolReading> fresh = nodes.values().stream()
                .filter(node -> now.atMicros() - node.atMicros() <= IDLE_MICROS)
                .map(Latest::reading)
                .toList();
        List<PoolLoad> pools = PoolLoad.sums(
                fresh.stream()
                        .flatMap(reading -> reading.pools().stream())
                        .filter(pool -> pool.size() > 0)
                        .map(PoolLoad::of),
                1);
        if (pools.isEmpty()) {
            steps.clear();
            return;
        }
        pools.forEach(pool -> timesOf(pool).add(pool, PoolReading.SECONDS));
        steps.add(new Moment(now, fresh.stream().mapToDouble(PoolReading::cpu).sum(), pools));
        if (steps.size() > STEPS) {
            steps.remove();
        }
    }

    HoldTimes timesOf(PoolLoad pool) {
        return times.computeIfAbsent(pool.key(), first -> new HoldTimes());
    }

    /** Empty unless pools were used throughout. */
    Optional<Means> means() {
        if (steps.size() < STEPS) {
            return Optional.empty();
        }
        RequestCounters first = steps.getFirst().counters();
        RequestCounters last = steps.getLast().counters();
        double seconds = (last.atMicros() - first.atMicros()) / 1e6;
        double ended = Math.max(1, last.ended() - first.ended());
        double overload = Math.max(0, Math.min(MOST_OVERLOAD, 1 + (last.ongoing() - first.ongoing()) / ended));
        return Optional.of(new Means(
                seconds,
                overload * ended / seconds,
                overload,
                steps.stream()
                        .mapToInt(step -> step.counters().queued())
                        .average()
                        .orElseThrow(),
                steps.stream().mapToDouble(Moment::cpu).average().orElseThrow(),
                PoolLoad.sums(steps.stream().flatMap(step -> step.pools().stream()), STEPS)));
    }

    /** A long hold is accounted for in the step in which it ends, and a leak in none. */
    boolean leaks(PoolLoad pool) {
        return steps.stream()
                .flatMap(step -> step.pools().stream())
                .filter(each -> each.key().equals(pool.key()))
                .allMatch(PoolLoad::hasUnexplainedUse);
    }

    /** Whether nodes report this pool, and none of them with this size. */
    boolean isResized(String key, int size) {
        List<OfPool> same = nodes.values().stream()
                .flatMap(node -> node.reading().pools().stream())
                .filter(pool -> pool.key().equals(key))
                .toList();
        return !same.isEmpty() && same.stream().noneMatch(pool -> pool.size() == size);
    }

    /** Empty if no node has reported a database pool. */
    Optional<ConnectionBudget.Open> connections() {
        IntSummaryStatistics byNode = nodes.values().stream()
                .mapToInt(node -> node.reading().pools().stream()
                        .filter(OfPool::ofDatabase)
                        .mapToInt(OfPool::size)
                        .sum())
                .filter(connections -> connections > 0)
                .summaryStatistics();
        return Optional.of(byNode).filter(all -> all.getCount() > 0).map(ConnectionBudget.Open::of);
    }
}
