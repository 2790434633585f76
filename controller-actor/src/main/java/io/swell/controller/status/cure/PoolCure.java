package io.swell.controller.status.cure;

import static io.swell.controller.load.throughput.MeasuredText.nodes;

import io.swell.controller.nodes.ConnectionBudget;
import io.swell.controller.status.cure.HoldTimes.Comparison;
import io.swell.controller.status.cure.Remedy.Burden;
import io.swell.controller.status.cure.Remedy.UnprovenPool.Doubt;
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

    /** Of a node's CPU. From the first share on, waits for it lengthen holds. From the second, they explain any growth. */
    private static final double BUSY_CPU = 0.6;

    private static final double FULL_CPU = 0.8;

    /** Of the time. A moment in which a node's CPU or heap is the limit changes no mean. */
    private static final double NOTABLE_SHARE = 0.2;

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
            return passing(pool, new Remedy.Leak(Math.round(pool.busy() - pool.explained()), Math.round(pool.total())));
        }
        boolean delays = isFull(pool) && situation.isLate();
        if (recent.shareOf(Situation::isStalled) > 0 || !(delays || savedNodes(pool) > 0)) {
            return Optional.empty();
        }
        if (pool.hasUnexplainedUse()) {
            return unproven(pool, Doubt.OPEN_HOLDS).filter(_ -> delays && areConnections);
        }
        Optional<Comparison> grown = compare(pool).filter(Comparison::hasGrown);
        if (grown.isEmpty()) {
            return size(pool, delays);
        }
        if (recent.busiestCpu() >= FULL_CPU) {
            return passing(pool, new Remedy.Usual(Part.CPU, Relief.LIKELY)).filter(_ -> delays);
        }
        if (recent.busiestCpu() >= BUSY_CPU || recent.shareOf(Situation::isLimitedByNodes) >= NOTABLE_SHARE) {
            return unproven(pool, Doubt.BUSY_NODES).filter(_ -> delays);
        }
        return pool.setting().ofDatabase()
                ? grown.map(times -> peak(
                        pool,
                        pool.working() * times.calmSeconds() / times.seconds(),
                        new Remedy.FullDatabase(Math.round(pool.working()), held(pool))))
                : unproven(pool, Doubt.CHANGED_HOLDS).filter(_ -> delays);
    }

    private Optional<Peak> size(PoolLoad pool, boolean delays) {
        List<PoolLoad> tooSmall = Stream.concat(
                        Stream.of(pool),
                        means.pools().stream()
                                .filter(other -> !other.equals(pool) && isTooSmall(other, nodesAfter(pool))))
                .toList();
        if (!tooSmall.stream().allMatch(this::isFlat)) {
            boolean hasChanged = compare(pool).filter(known -> !known.isFlat()).isPresent();
            return unproven(pool, hasChanged ? Doubt.CHANGED_HOLDS : Doubt.NO_CALM_TIME)
                    .filter(_ -> delays);
        }
        // A pool that suffices for what arrives is full only while it works off an earlier queue.
        return Optional.of(peak(pool, need(pool), larger(tooSmall))).filter(_ -> isTooSmall(pool, nodesAfter(pool)));
    }

    private boolean isTooSmall(PoolLoad pool, int nodes) {
        return need(pool) > PLANNED_USE * pool.size() * nodes;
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
        Optional<Peak.Demand> demand = pool.routes().stream()
                .findFirst()
                .map(most -> new Peak.Demand(most.route(), most.perSecond() * Math.max(1, means.overload())));
        return new Peak(pool.key(), pool.size(), load, nowMillis, demand, remedy);
    }

    private Optional<Peak> passing(PoolLoad pool, Remedy remedy) {
        return Optional.of(peak(pool, 0, remedy));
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

    /**
     * For n busy ones on a node, n + 3 √n, and at least n / 0.7. The database gets no more connections than it has, if
     * those suffice.
     */
    private int sizeFor(PoolLoad pool, int nodes) {
        double each = need(pool) / nodes;
        int withReserve = (int) Math.ceil(Math.max(each + 3 * Math.sqrt(each), each / PLANNED_USE));
        int asToday = pool.size() * situation.nodes() / nodes;
        return asToday >= each / PLANNED_USE && asToday > pool.size() ? Math.min(asToday, withReserve) : withReserve;
    }

    /** @param pools the limit, and those that would be the next */
    private Remedy larger(List<PoolLoad> pools) {
        PoolLoad pool = pools.getFirst();
        int nodes = nodesAfter(pool);
        Map<String, String> settings = new LinkedHashMap<>();
        pools.forEach(each -> settings.putAll(recent.settingsFor(each, sizeFor(each, nodes))));
        Burden burden = burden(pools, nodes);
        if (burden.inRollout() > 0) {
            settings.put(
                    "swell.deployments." + situation.config().id() + ".autoscaling.max-connections",
                    Long.toString(burden.inRollout()));
        }
        Remedy.Totals totals = new Remedy.Totals(
                situation.nodes(), savedNodes(pool), pool.size() * situation.nodes(), sizeFor(pool, nodes) * nodes);
        return new Remedy.LargerPools(pool.part(), settings, nodes, means.perSecond(), totals, held(pool), burden);
    }

    /** Further nodes would open the larger pool too. */
    private Burden burden(List<PoolLoad> pools, int nodes) {
        int more = pools.stream()
                .filter(pool -> pool.setting().ofDatabase())
                .mapToInt(pool -> sizeFor(pool, nodes) - pool.size())
                .sum();
        if (more == 0) {
            return Burden.NONE;
        }
        AutoscalingConfig scaling = situation.config().autoscaling();
        ConnectionBudget after = budget.plus(more);
        if (after.limitsNodes()) {
            return after.inRollout(nodes) > after.limit().getAsInt()
                    ? new Burden(after.inRollout(nodes), 0)
                    : Burden.NONE;
        }
        return scaling.maxReplicas() > nodes
                ? new Burden(0, (long) scaling.maxReplicas() * after.ofNode())
                : Burden.NONE;
    }

    private Optional<Peak> unproven(PoolLoad pool, Doubt doubt) {
        return passing(pool, new Remedy.UnprovenPool(pool.part(), pool.key(), doubt, held(pool)));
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
