package io.swell.shared.measure;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.PoolReading.Holds;
import io.swell.shared.load.PoolReading.OfPool;
import io.swell.shared.text.ShortText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Makes the {@link PoolReading}s of one deployment on one node. One thread samples; any may call the rest. */
public final class PoolGauge {

    /** A server that has a gauge. */
    public interface Owner {
        PoolGauge pools();
    }

    private static final String OTHER_WORK = "other work";
    private static final int MOST_ROUTES = 2_000;
    private static final int REPORTED_ROUTES = 12;
    private static final int REPORTED_POOLS = 16;
    private static final int LONGEST_NAME = 100;

    /** The number and the time of holds, by route. */
    private static final class RouteSums {
        private record Sum(LongAdder count, LongAdder nanos) {}

        private final Map<String, Sum> sums = new ConcurrentHashMap<>();

        void add(String route, long count, long nanos) {
            Sum sum = sums.get(route);
            if (sum == null) {
                sum = sums.computeIfAbsent(
                        sums.size() < MOST_ROUTES ? route : OTHER_WORK,
                        first -> new Sum(new LongAdder(), new LongAdder()));
            }
            sum.nanos().add(nanos);
            sum.count().add(count);
        }

        /** Busiest first. */
        List<Holds> take(double seconds) {
            List<Holds> taken = new ArrayList<>();
            sums.forEach((route, sum) -> {
                long count = sum.count().sumThenReset();
                if (count > 0) {
                    taken.add(new Holds(
                            ShortText.of(route, LONGEST_NAME),
                            count / seconds,
                            sum.nanos().sumThenReset() / 1e9 / seconds));
                }
            });
            taken.sort(Comparator.comparingDouble(Holds::busy).reversed());
            return taken;
        }
    }

    private static final class Watched {
        final SizedPool pool;
        final RouteSums holds = new RouteSums();
        final List<PoolUse> samples = new ArrayList<>();
        SizedPool.Returned before;

        Watched(SizedPool pool) {
            this.pool = pool;
            this.before = pool.returned();
        }

        OfPool read(List<Holds> ofRequests, double seconds) {
            SizedPool.Returned now = pool.returned();
            holds.add(OTHER_WORK, now.byOthers() - before.byOthers(), now.othersNanos() - before.othersNanos());
            OfPool reading = new OfPool(
                    pool.setting.key(),
                    pool.setting.part().words(),
                    pool.setting.ofDatabase(),
                    samples.getLast().size(),
                    samples.stream().mapToInt(PoolUse::busy).average().orElseThrow(),
                    samples.stream().mapToInt(PoolUse::waiting).average().orElseThrow(),
                    pool.isTimed
                            ? (now.nanos() - before.nanos()) / 1e9 / seconds
                            : ofRequests.stream().mapToDouble(Holds::busy).sum(),
                    (pool.isTimed ? holds.take(seconds) : ofRequests)
                            .stream().limit(REPORTED_ROUTES).toList(),
                    pool.maximum.get());
            before = now;
            samples.clear();
            return reading;
        }
    }

    private final Map<SizedPool, Watched> pools = new ConcurrentHashMap<>();
    private final RouteSums requests = new RouteSums();
    private int samples;
    private double cpuSum;
    private long readNanos;
    private double silentSeconds = PoolReading.IDLE_SECONDS;

    public PoolGauge(long nowNanos) {
        readNanos = nowNanos;
    }

    public boolean hasPools() {
        return !pools.isEmpty();
    }

    /** Adds a pool before it is used. */
    public void add(SizedPool pool) {
        pools.computeIfAbsent(pool, Watched::new);
    }

    /** A request, call or job has held a connection of a timed pool. */
    public void held(SizedPool pool, String route, long nanos) {
        pools.computeIfAbsent(pool, Watched::new).holds.add(route, 1, nanos);
    }

    /** A server's request has taken this time beside its known waits. */
    public void ran(String route, long nanos) {
        requests.add(route, 1, nanos);
    }

    /**
     * Samples the pools, and returns a reading if one is due.
     *
     * @param cpu the share of the node's CPU that is used
     */
    public Optional<PoolReading> everySecond(DeploymentId deployment, double cpu, long nowNanos) {
        List<Watched> watched = List.copyOf(pools.values());
        watched.forEach(each -> each.samples.add(each.pool.use.get()));
        cpuSum += cpu;
        if (++samples < PoolReading.SECONDS) {
            return Optional.empty();
        }
        double seconds = Math.max(1e-3, (nowNanos - readNanos) / 1e9);
        List<Holds> ofRequests = requests.take(seconds);
        PoolReading reading = new PoolReading(
                deployment,
                cpuSum / samples,
                watched.stream()
                        .map(each -> each.read(ofRequests, seconds))
                        .sorted(Comparator.comparing(OfPool::ofDatabase)
                                .thenComparingDouble(OfPool::busy)
                                .reversed())
                        .limit(REPORTED_POOLS)
                        .toList());
        readNanos = nowNanos;
        samples = 0;
        cpuSum = 0;
        silentSeconds += seconds;
        boolean isUsed = !ofRequests.isEmpty()
                || reading.pools().stream()
                        .anyMatch(pool -> pool.waiting() > 0 || !pool.routes().isEmpty());
        if (!isUsed && (watched.isEmpty() || silentSeconds < PoolReading.IDLE_SECONDS)) {
            return Optional.empty();
        }
        silentSeconds = 0;
        return Optional.of(reading);
    }
}
