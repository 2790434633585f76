package io.swell.controller.status.cure;

import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading.Holds;
import io.swell.shared.load.PoolReading.OfPool;
import io.swell.shared.measure.SizedPool;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The use of one pool, summed over the nodes that have it. See {@link OfPool}.
 *
 * @param size on one node
 * @param total the size of all together
 * @param routes busiest first
 */
record PoolLoad(
        SizedPool.Setting setting,
        int size,
        double total,
        double busy,
        double waiting,
        double explained,
        List<Holds> routes) {

    static PoolLoad of(OfPool pool) {
        return new PoolLoad(
                new SizedPool.Setting(pool.key(), Part.ofWords(pool.part()), pool.ofDatabase()),
                pool.size(),
                pool.size(),
                pool.busy(),
                pool.waiting(),
                pool.explained(),
                pool.routes());
    }

    /** One for each key, each divided by {@code count}. */
    static List<PoolLoad> sums(Stream<PoolLoad> loads, int count) {
        return loads.collect(Collectors.groupingBy(PoolLoad::key, TreeMap::new, Collectors.toList())).values().stream()
                .map(same -> sum(same, count))
                .toList();
    }

    private static PoolLoad sum(List<PoolLoad> loads, int count) {
        Map<String, Holds> routes = new TreeMap<>();
        loads.forEach(load ->
                load.routes.forEach(holds -> routes.merge(holds.route(), holds.times(1.0 / count), Holds::plus)));
        return new PoolLoad(
                loads.getFirst().setting,
                loads.stream().mapToInt(PoolLoad::size).min().orElseThrow(),
                loads.stream().mapToDouble(PoolLoad::total).sum() / count,
                loads.stream().mapToDouble(PoolLoad::busy).sum() / count,
                loads.stream().mapToDouble(PoolLoad::waiting).sum() / count,
                loads.stream().mapToDouble(PoolLoad::explained).sum() / count,
                routes.values().stream()
                        .sorted(Comparator.comparingDouble(Holds::busy).reversed())
                        .toList());
    }

    String key() {
        return setting.key();
    }

    Part part() {
        return setting.part();
    }

    /** Without threads that only wait for a connection, and without leaked connections. */
    double working() {
        return Math.min(busy, explained);
    }

    /** Whether finished work fails to account for a notable part of the pool. */
    boolean hasUnexplainedUse() {
        return busy - explained >= total / 4;
    }
}
