package io.swell.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.shared.protocol.Term;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The size, troubles and cost of each node pool. Not thread-safe: {@link ClusterMeters} locks. */
final class PoolMeters {

    private record PoolFigure(String name, String description, ToDoubleFunction<PoolStatus> value) {}

    private static final List<PoolFigure> FIGURES = List.of(
            new PoolFigure(
                    "swell.nodes.wanted", "Nodes that all replicas need, by their resources.", PoolStatus::wanted),
            new PoolFigure(
                    "swell.pool.nodes", "Nodes that are paid for, also those that start or end.", PoolStatus::count),
            new PoolFigure(
                    "swell.pool.peak.nodes",
                    "Most nodes at a time.",
                    pool -> pool.usage().peakNodes()),
            new PoolFigure(
                    "swell.pool.fixed.nodes",
                    "Nodes of the fixed fleet that the load would need.",
                    pool -> pool.usage().fixedNodes()),
            new PoolFigure(
                    "swell.pool.price.per.hour",
                    "Price of one node, as configured.",
                    pool -> pool.usage().pricePerHour()),
            new PoolFigure(
                    "swell.pool.troubles",
                    "Reasons why the pool cannot add or remove nodes.",
                    pool -> pool.troubles().size()),
            new PoolFigure("swell.pool.max.nodes", "The setting max-nodes.", PoolStatus::maxNodes),
            new PoolFigure(
                    "swell.pool.outdated.nodes",
                    "Nodes that a roll has yet to replace.",
                    pool -> roll(pool).left()),
            new PoolFigure(
                    "swell.pool.roll.stopped",
                    "1 if a roll has stopped, because new nodes or their replicas failed.",
                    pool -> roll(pool).stopped() ? 1 : 0));

    /** @param deployment empty unless the use is replicas */
    private record Account(String pool, String use, String deployment) {}

    private final MeterRegistry registry;
    private final Map<PoolFigure, MultiGauge> gauges = new LinkedHashMap<>();
    private final Map<Account, Counter> counters = new HashMap<>();
    private final Map<Account, Double> counted = new HashMap<>();
    private Term countedTerm = Term.NONE;
    private volatile Map<String, PoolStatus> latest = Map.of();

    PoolMeters(MeterRegistry registry) {
        this.registry = registry;
        FIGURES.forEach(figure -> gauges.put(
                figure,
                MultiGauge.builder(figure.name())
                        .description(figure.description())
                        .register(registry)));
    }

    private static RollStatus roll(PoolStatus pool) {
        return pool.roll().orElse(new RollStatus(0, 0, false, ""));
    }

    /** @param pools none if the controller has not planned yet */
    void show(Term term, List<PoolStatus> pools) {
        showGauges(pools);
        if (!pools.isEmpty()) {
            count(term, totals(pools));
        }
    }

    /** No controller runs in this process. The counters keep their values. */
    void hide() {
        showGauges(List.of());
    }

    private void showGauges(List<PoolStatus> pools) {
        latest = pools.stream().collect(Collectors.toMap(PoolStatus::name, pool -> pool));
        gauges.forEach((figure, gauge) -> gauge.register(
                pools.stream()
                        .map(PoolStatus::name)
                        .<Row<?>>map(name -> Row.of(Tags.of("pool", name), () -> value(figure, name)))
                        .toList(),
                false));
    }

    private double value(PoolFigure figure, String name) {
        PoolStatus pool = latest.get(name);
        return pool == null ? Double.NaN : figure.value().applyAsDouble(pool);
    }

    /** The totals of a controller include those of earlier ones, which other nodes have shown. So only their growth counts. */
    private void count(Term term, Map<Account, Double> totals) {
        if (!term.equals(countedTerm)) {
            countedTerm = term;
            counted.clear();
            counted.putAll(totals);
        }
        totals.forEach((account, total) -> {
            Counter counter = counters.computeIfAbsent(account, this::register);
            double before = counted.getOrDefault(account, 0.0);
            if (total > before) { // answers may arrive out of order
                counted.put(account, total);
                counter.increment(total - before);
            }
        });
        for (Account account : List.copyOf(counters.keySet())) {
            if (!totals.containsKey(account)) {
                registry.remove(Objects.requireNonNull(counters.remove(account)));
            }
        }
    }

    private static Map<Account, Double> totals(List<PoolStatus> pools) {
        Map<Account, Double> totals = new HashMap<>();
        for (PoolStatus pool : pools) {
            Usage usage = pool.usage();
            usage.deployments()
                    .forEach((name, seconds) -> totals.put(new Account(pool.name(), "replicas", name), seconds));
            totals.put(new Account(pool.name(), "spare", ""), usage.spare());
            totals.put(new Account(pool.name(), "starting", ""), usage.starting());
            totals.put(new Account(pool.name(), "draining", ""), usage.draining());
            totals.put(new Account(pool.name(), "unusable", ""), usage.unusable());
        }
        return totals;
    }

    private Counter register(Account account) {
        return Counter.builder("swell.node")
                .baseUnit("seconds")
                .description("Time for which nodes were paid, by what they were used for.")
                .tags("pool", account.pool(), "use", account.use(), "deployment", account.deployment())
                .register(registry);
    }
}
