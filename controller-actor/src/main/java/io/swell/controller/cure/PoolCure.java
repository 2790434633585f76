package io.swell.controller.cure;

import static io.swell.controller.throughput.MeasuredText.nodes;
import static io.swell.controller.throughput.MeasuredText.number;
import static io.swell.controller.throughput.MeasuredText.time;

import io.swell.controller.cure.Diagnosis.Relief;
import io.swell.controller.cure.HoldTimes.Comparison;
import io.swell.shared.load.Part;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges a pool for which requests wait, or nodes run. By Little's law, the load needs its rate times the time of a hold. That time can
 * be counted on only if it stayed flat while the pool filled. The reserve follows the square-root staffing rule.
 */
record PoolCure(RecentPools recent, RecentPools.Means means, Situation situation) {

    /** How full a pool or a CPU is planned to be. A fuller pool has waiters. */
    private static final double PLANNED_USE = 0.7;

    /** One node's measurements say little about a far larger pool. */
    private static final int MOST_GROWTH = 5;

    private static final int NAMED_ROUTES = 3;

    /** Empty unless a pool is the limit. */
    Optional<Peak> find() {
        return means.pools().stream()
                .filter(pool -> pool.part() == situation.cause())
                .max(Comparator.comparingDouble(pool -> (pool.busy() + pool.waiting()) / pool.total()))
                .flatMap(this::judge);
    }

    /** Whether requests wait for a pool now. */
    boolean hasWaiters() {
        return means.pools().stream().anyMatch(pool -> pool.part() == situation.cause() && isFull(pool));
    }

    /** Idle nodes report nothing, but their pools count too. */
    private boolean isFull(PoolLoad pool) {
        return pool.busy() >= PLANNED_USE * pool.size() * situation.nodes() && pool.waiting() + means.queued() >= 1;
    }

    private Optional<Peak> judge(PoolLoad pool) {
        boolean areConnections = pool.part() == Part.CONNECTIONS;
        if (areConnections && isFull(pool) && recent.leaks(pool)) {
            return Optional.of(peak(pool, 0, leak(pool)));
        }
        boolean delays = isFull(pool) && situation.isLate();
        if (pool.hasUnexplainedUse() || !(delays || savedNodes(pool) > 0)) {
            return Optional.empty();
        }
        Optional<Comparison> times = compare(pool);
        if (pool.setting().ofDatabase() && times.filter(Comparison::hasGrown).isPresent()) {
            return times.map(
                    grown -> peak(pool, pool.working() * grown.calmSeconds() / grown.seconds(), database(pool, grown)));
        }
        List<PoolLoad> tooSmall = Stream.concat(
                        Stream.of(pool),
                        means.pools().stream()
                                .filter(other -> !other.equals(pool)
                                        && need(other) > PLANNED_USE * other.size() * nodesAfter(pool)))
                .toList();
        if (!tooSmall.stream().allMatch(this::isFlat)) {
            return Optional.of(peak(pool, 0, unproven(pool, times))).filter(any -> delays);
        }
        return Optional.of(peak(pool, need(pool), larger(tooSmall, times.orElseThrow())))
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

    private static Peak peak(PoolLoad pool, double load, Diagnosis diagnosis) {
        return new Peak(pool.key(), pool.size(), load, diagnosis);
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
    private Diagnosis larger(List<PoolLoad> pools, Comparison times) {
        PoolLoad pool = pools.get(0);
        int nodes = nodesAfter(pool);
        Map<String, String> settings = new LinkedHashMap<>();
        pools.forEach(each -> settings.put(each.key(), Integer.toString(sizeFor(each, nodes))));
        int before = pool.size() * situation.nodes();
        int after = sizeFor(pool, nodes) * nodes;
        String cost = savedNodes(pool) > 0
                ? "%d of %d nodes ran only for their %ss".formatted(savedNodes(pool), situation.nodes(), noun(pool))
                : "they waited for %d %ss".formatted(before, noun(pool));
        String sentence =
                "at the last day's peak of %s %ss a second, %s. With %s, %s would do, with %s. A %s was held for %s, and for %s under low load%s"
                        .formatted(
                                number(means.perSecond()),
                                situation.unit(),
                                cost,
                                settings.entrySet().stream()
                                        .map(each -> each.getKey() + ": " + each.getValue())
                                        .collect(Collectors.joining(" and ")),
                                nodes(nodes),
                                (after == before ? "the same %d %ss" : "%d %ss in all").formatted(after, noun(pool)),
                                noun(pool),
                                time(times.seconds()),
                                time(times.calmSeconds()),
                                holders(pool));
        return new Diagnosis(pool.part(), Relief.LIKELY, settings, nodes, sentence + burden(pool, nodes));
    }

    /** Further nodes would open the larger pool too. */
    private String burden(PoolLoad pool, int nodes) {
        if (!pool.setting().ofDatabase()) {
            return "";
        }
        ConnectionBudget after = new ConnectionBudget(
                recent.connectionsOfNode() - pool.size() + sizeFor(pool, nodes),
                situation.config().more().maxConnections());
        if (after.limitsNodes()) {
            return after.inRollout(nodes) > after.limit().getAsInt()
                    ? ". That needs max-connections = " + after.inRollout(nodes) + ", with a rollout"
                    : "";
        }
        long most = situation.config().maxReplicas();
        return most > nodes
                ? ". At max-replicas, the database could get " + most * after.ofNode() + " connections"
                : "";
    }

    private static Diagnosis database(PoolLoad pool, Comparison times) {
        return Diagnosis.of(
                Part.DATABASE,
                Relief.UNLIKELY,
                ("the database is probably the limit: with %d connections busy, each was held for %s instead of %s%s."
                                + " More connections or nodes would then only wait there: look for a hot row, a slow query, or a slow call inside a transaction")
                        .formatted(
                                Math.round(pool.working()),
                                time(times.seconds()),
                                time(times.calmSeconds()),
                                holders(pool)));
    }

    private static Diagnosis leak(PoolLoad pool) {
        return Diagnosis.of(
                Part.CONNECTIONS,
                Relief.UNLIKELY,
                ("%d of %d connections are in use and do not come back, which would fill any pool on any node:"
                                + " look for queries that hang, and for a leak, as with HikariCP's leak-detection-threshold")
                        .formatted(Math.round(pool.busy() - pool.explained()), Math.round(pool.total())));
    }

    private static Diagnosis unproven(PoolLoad pool, Optional<Comparison> times) {
        String why = times.filter(known -> !known.isFlat())
                .map(known -> "one is held for %s instead of %s%s"
                        .formatted(time(known.seconds()), time(known.calmSeconds()), holders(pool)))
                .orElse("Swell has not seen the same routes at half this load" + holders(pool));
        return Diagnosis.of(
                pool.part(),
                Relief.UNPROVEN,
                "it is not known whether more %ss would help, since %s. Check what they wait for before you raise %s or add nodes"
                        .formatted(noun(pool), why, pool.key()));
    }

    private static String holders(PoolLoad pool) {
        String named = pool.routes().stream()
                .filter(holds -> holds.busy() >= pool.working() / 20)
                .limit(NAMED_ROUTES)
                .map(holds -> "%s (%s each)".formatted(holds.route(), time(holds.seconds())))
                .collect(Collectors.joining(", "));
        return named.isEmpty() ? "" : "; most were held by " + named;
    }

    private static String noun(PoolLoad pool) {
        return pool.part() == Part.CONNECTIONS ? "connection" : "thread";
    }
}
