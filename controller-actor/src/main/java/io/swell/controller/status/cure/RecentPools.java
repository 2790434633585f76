package io.swell.controller.status.cure;

import io.swell.controller.nodes.ConnectionBudget;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.PoolReading.OfPool;
import io.swell.shared.load.RouteUse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** The pools of one deployment on all its nodes, over the last 20 s. */
final class RecentPools {

    private static final int STEPS = 10;

    /** After this time without a reading, a node is idle; after the next, it is gone. */
    private static final long IDLE_MICROS = 3 * PoolReading.SECONDS * 1_000_000L;

    private static final long GONE_MICROS = 3 * PoolReading.IDLE_SECONDS * 1_000_000L;

    /** A larger backlog has come at once, and is no lasting load. */
    private static final double MOST_OVERLOAD = 4;

    /** Readings and steps do not begin together, so even a constant rate varies by this much. */
    private static final double SAME_RATE = 0.98;

    /**
     * The means of all steps.
     *
     * @param perSecond requests that came
     * @param overload how many times as many requests came as ended
     * @param cpu nodes whose CPUs the load filled
     */
    record Means(double seconds, double perSecond, double overload, double queued, double cpu, List<PoolLoad> pools) {}

    private record Latest(PoolReading reading, long atMicros) {}

    private record Moment(Situation situation, List<PoolReading> readings, List<PoolLoad> pools) {

        RequestCounters counters() {
            return situation.counters();
        }

        DoubleStream cpus() {
            return readings.stream().mapToDouble(PoolReading::cpu);
        }

        /** A server also counts the requests that have used no pool. */
        double perSecond(String route) {
            double held = pools.stream()
                    .flatMap(pool -> pool.routes().stream())
                    .filter(holds -> holds.route().equals(route))
                    .mapToDouble(PoolReading.Holds::perSecond)
                    .max()
                    .orElse(0);
            double served = readings.stream()
                    .flatMap(reading -> reading.routes().stream())
                    .filter(use -> use.route().equals(route))
                    .mapToDouble(RouteUse::requests)
                    .sum();
            return Math.max(held, served / PoolReading.SECONDS);
        }
    }

    private final Map<ProcessId, Latest> nodes = new HashMap<>();
    private final Deque<Moment> steps = new ArrayDeque<>();
    private final Map<String, HoldTimes> times = new HashMap<>();

    void take(ProcessId node, PoolReading reading, long nowMicros) {
        nodes.put(node, new Latest(reading, nowMicros));
    }

    void forget(ProcessId node) {
        nodes.remove(node);
    }

    void step(Situation situation) {
        RequestCounters now = situation.counters();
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
        if (!situation.isStalled()) {
            pools.forEach(pool -> timesOf(pool).add(pool, PoolReading.SECONDS));
        }
        steps.add(new Moment(situation, fresh, pools));
        if (steps.size() > STEPS) {
            steps.remove();
        }
    }

    HoldTimes timesOf(PoolLoad pool) {
        return times.computeIfAbsent(pool.key(), first -> new HoldTimes());
    }

    /** Empty for the first 20 s. It has pools only if they were used throughout. */
    Optional<Means> means() {
        if (steps.size() < STEPS) {
            return Optional.empty();
        }
        RequestCounters first = steps.getFirst().counters();
        RequestCounters last = steps.getLast().counters();
        double seconds = (last.atMicros() - first.atMicros()) / 1e6;
        double ended = Math.max(1, last.ended() - first.ended());
        double overload = Math.clamp(1 + (last.ongoing() - first.ongoing()) / ended, 0, MOST_OVERLOAD);
        return Optional.of(new Means(
                seconds,
                overload * ended / seconds,
                overload,
                mean(step -> step.counters().queued()),
                mean(step -> step.cpus().sum()),
                steps.stream().anyMatch(step -> step.pools().isEmpty())
                        ? List.of()
                        : PoolLoad.sums(steps.stream().flatMap(step -> step.pools().stream()), STEPS)));
    }

    private double mean(ToDoubleFunction<Moment> value) {
        return steps.stream().mapToDouble(value).average().orElse(0);
    }

    /** The share of the steps. */
    double shareOf(Predicate<Situation> is) {
        return mean(step -> is.test(step.situation()) ? 1 : 0);
    }

    /** The share of its CPU that the busiest node has used. */
    double busiestCpu() {
        return mean(step -> step.cpus().max().orElse(0));
    }

    /** The most of a pool that open requests can have held. Only a server counts those that wait for it as queued. */
    double mostHolders(PoolLoad pool) {
        return mean(step -> step.counters().ongoing()
                - step.counters().queued()
                - (step.situation().config().isServer() ? 0 : pool.waiting()));
    }

    /** Whether as many requests have been served throughout, and in time. */
    boolean hasServed(Peak.Demand demand) {
        return shareOf(Situation::isInTime) == 1
                && means().map(all -> demand.route().isEmpty()
                                ? all.perSecond()
                                : mean(step -> step.perSecond(demand.route())))
                        .filter(perSecond -> perSecond >= SAME_RATE * demand.perSecond())
                        .isPresent();
    }

    /**
     * Whether a quarter of the pool is unexplained throughout. A long hold is accounted for in the step in which it
     * ends, and until then its request is open. A leaked connection has neither.
     */
    boolean leaks(PoolLoad pool) {
        return pool.busy() - mostHolders(pool) >= pool.total() / 4
                && steps.stream()
                        .flatMap(step -> step.pools().stream())
                        .filter(each -> each.key().equals(pool.key()))
                        .allMatch(PoolLoad::hasUnexplainedUse);
    }

    /** What must be set so that this pool has this size on every node. */
    Map<String, String> settingsFor(PoolLoad pool, int size) {
        Map<String, String> settings = new LinkedHashMap<>();
        steps.stream()
                .flatMap(step -> step.readings().stream())
                .flatMap(reading -> reading.pools().stream())
                .filter(each -> each.key().equals(pool.key()))
                .forEach(each -> settings.putAll(each.settingsFor(size)));
        return settings;
    }

    /** The calls that a node can run at a time before one of its pools of connections is full; infinite if they use none. */
    double callsOfNode() {
        List<Moment> used =
                steps.stream().filter(step -> !step.pools().isEmpty()).toList();
        return PoolLoad.sums(used.stream().flatMap(step -> step.pools().stream()), used.size()).stream()
                .filter(pool -> pool.part() == Part.CONNECTIONS && pool.explained() > 0)
                .mapToDouble(pool ->
                        pool.size() * Math.max(1, mostHolders(pool) / Math.max(pool.busy(), pool.explained())))
                .min()
                .orElse(Double.POSITIVE_INFINITY);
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
