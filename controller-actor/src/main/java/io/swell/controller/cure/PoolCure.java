package io.swell.controller.cure;

import static io.swell.controller.throughput.MeasuredText.nodes;

import io.swell.controller.cure.HoldTimes.Comparison;
import io.swell.controller.cure.Remedy.Burden;
import io.swell.controller.cure.Remedy.UnprovenPool.Doubt;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.load.Part;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges a pool for which requests wait, or nodes run. By Little's law, the load needs its rate times the time of a hold. That time can
 * be counted on only if it stayed flat while the pool filled. The reserve follows the square-root staffing rule.
 */
record PoolCure(
        RecentPools recent, RecentPools.Means means, Situation situation, ConnectionBudget budget, long nowMillis) {

    /** How full a pool or a CPU is planned to be. A fuller pool has waiters. */
    private static final double PLANNED_USE = 0.7;

    /** One node's measurements say little about a far larger pool. */
    private static final int MOST_GROWTH = 5;

    private static final int NAMED_ROUTES = 3;

    /** Empty unless a pool is the limit. */
    Optional<Peak> find() {
        return means.pools().stream()
                .filter(pool -> pool.part() == situation.limit())
                .max(Comparator.comparingDouble(pool -> (pool.busy() + pool.waiting()) / pool.total()))
                .flatMap(this::judge);
    }

    /** Whether requests wait for a pool now. */
    boolean hasWaiters() {
        return means.pools().stream().anyMatch(pool -> pool.part() == situation.limit() && isFull(pool));
    }

    /** Idle nodes report nothing, but their pools count too. */
    private boolean isFull(PoolLoad pool) {
        return pool.busy() >= PLANNED_USE * pool.size() * situation.nodes() && pool.waiting() + means.queued() >= 1;
    }

    private Optional<Peak> judge(PoolLoad pool) {
        boolean areConnections = pool.part() == Part.CONNECTIONS;
        if (areConnections && isFull(pool) && recent.leaks(pool)) {
            return Optional.of(peak(
                    pool, 0, new Remedy.Leak(Math.round(pool.busy() - pool.explained()), Math.round(pool.total()))));
        }
        boolean delays = isFull(pool) && situation.isLate();
        if (pool.hasUnexplainedUse() || !(delays || savedNodes(pool) > 0)) {
            return Optional.empty();
        }
        Optional<Comparison> times = compare(pool);
        if (pool.setting().ofDatabase() && times.filter(Comparison::hasGrown).isPresent()) {
            return times.map(grown -> peak(
                    pool,
                    pool.working() * grown.calmSeconds() / grown.seconds(),
                    new Remedy.FullDatabase(Math.round(pool.working()), held(pool))));
        }
        List<PoolLoad> tooSmall = Stream.concat(
                        Stream.of(pool),
                        means.pools().stream()
                                .filter(other -> !other.equals(pool)
                                        && need(other) > PLANNED_USE * other.size() * nodesAfter(pool)))
                .toList();
        if (!tooSmall.stream().allMatch(this::isFlat)) {
            return Optional.of(peak(
                            pool,
                            0,
                            unproven(
                                    pool,
                                    times.filter(known -> !known.isFlat()).isPresent()
                                            ? Doubt.CHANGED_HOLDS
                                            : Doubt.NO_CALM_TIME)))
                    .filter(any -> delays);
        }
        return Optional.of(peak(pool, need(pool), larger(tooSmall)))
                .filter(any -> sizeFor(pool, nodesAfter(pool)) > pool.size());
    }

    /** Whether the pool has now borne the load at which its database seemed full. */
    boolean refutes(Peak limit) {
        return means.pools().stream()
                .anyMatch(pool -> pool.key().equals(limit.key())
                        && pool.working() >= limit.load()
                        && (isFlat(pool) || (compare(pool).isEmpty() && !isFull(pool))));
    }

    private Optional<Comparison> compare(PoolLoad pool) {
        return recent.timesOf(pool).compare(pool, means.seconds());
    }

    private boolean isFlat(PoolLoad pool) {
        return compare(pool).filter(Comparison::isFlat).isPresent();
    }

    private Peak peak(PoolLoad pool, double load, Remedy remedy) {
        return new Peak(pool.key(), pool.size(), load, nowMillis, remedy);
    }

    private double need(PoolLoad pool) {
        return pool.working() * means.overload();
    }

    private int nodesAfter(PoolLoad pool) {
        double filled = Math.max(means.cpu() * means.overload(), need(pool) / MOST_GROWTH / pool.size());
        return Math.max(situation.fewestNodes(), (int) Math.ceil(filled / PLANNED_USE));
    }

    private int savedNodes(PoolLoad pool) {
        return Math.min(situation.nodes(), (int) Math.ceil(need(pool) / pool.size() / PLANNED_USE)) - nodesAfter(pool);
    }

    /** The database gets no more connections than it has, if those suffice. */
    private int sizeFor(PoolLoad pool, int nodes) {
        double each = need(pool) / nodes;
        int withReserve = (int) Math.ceil(Math.max(each + 3 * Math.sqrt(each), each / PLANNED_USE));
        int asToday = pool.size() * situation.nodes() / nodes;
        return asToday >= each / PLANNED_USE && asToday > pool.size() ? Math.min(asToday, withReserve) : withReserve;
    }

    /** @param pools the limit, and those that would be the next */
    private Remedy larger(List<PoolLoad> pools) {
        PoolLoad pool = pools.get(0);
        int nodes = nodesAfter(pool);
        Map<String, String> settings = new LinkedHashMap<>();
        pools.forEach(each -> settings.put(each.key(), Integer.toString(sizeFor(each, nodes))));
        Remedy.Totals totals = new Remedy.Totals(
                situation.nodes(), savedNodes(pool), pool.size() * situation.nodes(), sizeFor(pool, nodes) * nodes);
        return new Remedy.LargerPools(
                pool.part(), settings, nodes, means.perSecond(), totals, held(pool), burden(pool, nodes));
    }

    /** Further nodes would open the larger pool too. */
    private Burden burden(PoolLoad pool, int nodes) {
        if (!pool.setting().ofDatabase()) {
            return Burden.NONE;
        }
        AutoscalingConfig scaling = situation.config().autoscaling();
        ConnectionBudget after = budget.plus(sizeFor(pool, nodes) - pool.size());
        if (after.limitsNodes()) {
            return after.inRollout(nodes) > after.limit().getAsInt()
                    ? new Burden(after.inRollout(nodes), 0)
                    : Burden.NONE;
        }
        return scaling.maxReplicas() > nodes
                ? new Burden(0, (long) scaling.maxReplicas() * after.ofNode())
                : Burden.NONE;
    }

    private Remedy unproven(PoolLoad pool, Doubt doubt) {
        return new Remedy.UnprovenPool(pool.part(), pool.key(), doubt, held(pool));
    }

    private Remedy.Held held(PoolLoad pool) {
        Comparison times = compare(pool).orElse(new Comparison(0, 0));
        return new Remedy.Held(
                times.seconds(),
                times.calmSeconds(),
                pool.routes().stream()
                        .filter(holds -> holds.busy() >= pool.working() / 20)
                        .limit(NAMED_ROUTES)
                        .toList());
    }
}
