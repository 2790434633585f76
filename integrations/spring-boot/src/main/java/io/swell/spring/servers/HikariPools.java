package io.swell.spring.servers;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import com.zaxxer.hikari.pool.HikariPool;
import io.swell.replica.processors.CallWaits;
import io.swell.server.NamedPool;
import io.swell.server.ServerLoad.Usage;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Times the waits and holds of requests and calls at the application's pools of HikariCP, and shows a server's load how full these are. */
final class HikariPools implements Adapter {

    private final ApplicationServers servers;
    private final ConfigurableListableBeanFactory beans;
    private final SingletonNames names;
    private final Set<DataSource> examined = Collections.newSetFromMap(new IdentityHashMap<>());

    /** With the names of their beans. */
    private final IdentityHashMap<HikariDataSource, String> found = new IdentityHashMap<>();

    /** A pool may start only for its first connection. */
    private final IdentityHashMap<HikariDataSource, Timing> started = new IdentityHashMap<>();

    /** What takes the times of one pool. */
    record Timing(LongConsumer waits, LongConsumer holds) {}

    HikariPools(ApplicationServers servers, ConfigurableListableBeanFactory beans) {
        this.servers = servers;
        this.beans = beans;
        this.names = new SingletonNames(DataSource.class, beans);
    }

    @Override
    public void everySecond() {
        if (servers.counted().isPresent() || servers.hasDeployments()) {
            for (String name : names.get()) {
                Object bean = beans.getSingleton(name);
                examine(bean, name);
                if (bean instanceof HikariDataSource source) {
                    found.put(source, name); // it may have been found behind another bean
                }
            }
            found.forEach(this::watch);
        }
    }

    /** Looks behind proxies, and behind Spring's data sources that delegate or route. */
    private void examine(@Nullable Object candidate, String bean) {
        if (!(candidate instanceof DataSource source) || !examined.add(source)) {
            return;
        }
        BeanWrapper properties = new BeanWrapperImpl(source);
        if (properties.isReadableProperty("resolvedDataSources")
                && properties.getPropertyValue("resolvedDataSources") instanceof Map<?, ?> targets) {
            targets.values().forEach(target -> examine(target, ""));
        } else if (properties.isReadableProperty("targetDataSource")) {
            examine(properties.getPropertyValue("targetDataSource"), bean);
        } else {
            try {
                if (source.isWrapperFor(HikariDataSource.class)) {
                    found.putIfAbsent(source.unwrap(HikariDataSource.class), bean);
                }
            } catch (SQLException | UnsupportedOperationException _) {
                // it is no pool of HikariCP
            }
        }
    }

    private void watch(HikariDataSource source, String bean) {
        if (!(source.getHikariPoolMXBean() instanceof HikariPool pool)) {
            return;
        }
        Timing timing = started.computeIfAbsent(
                source,
                first -> timingOf(
                        new PoolSettings(beans).hikari(bean, source, source.getPoolName(), source.getMaximumPoolSize()),
                        () -> usageOf(pool, source.getMaximumPoolSize())));
        IMetricsTracker present = trackerOf(pool);
        if (!(present instanceof Waits)) {
            pool.setMetricsTrackerFactory((name, statistics) -> new Waits(present, timing, System.nanoTime()));
        }
    }

    private Timing timingOf(String key, Supplier<Usage> usage) {
        NamedPool pool = NamedPool.ofTimedDatabase(key, usage);
        servers.counted().map(Supplier::get).ifPresent(pool::addTo);
        return new Timing(
                servers.counted()
                        .map(load -> load.get().watchConnections(usage))
                        .orElse(CallWaits::gotConnectionAfter),
                pool::returned);
    }

    /** A connection that is being handed to a waiting thread is not active, but is not free either. */
    private static Usage usageOf(HikariPool pool, int size) {
        int waiting = pool.getThreadsAwaitingConnection();
        return new Usage(size, waiting > 0 ? pool.getTotalConnections() : pool.getActiveConnections(), waiting);
    }

    /**
     * A pool has only one tracker, and no getter for it. Creating Micrometer's again would leave its gauges without values.
     *
     * @throws IllegalStateException if it cannot be found, so that it is not replaced
     */
    static IMetricsTracker trackerOf(Object pool) {
        Object delegate = Objects.requireNonNull(
                PrivateField.of(pool.getClass(), "metricsTracker").get(pool));
        return delegate.getClass().getSimpleName().equals("NopMetricsTrackerDelegate")
                ? new IMetricsTracker() {}
                : (IMetricsTracker) Objects.requireNonNull(
                        PrivateField.of(delegate.getClass(), "tracker").get(delegate));
    }

    /** Passes all on to the application's own tracker. */
    record Waits(IMetricsTracker own, Timing timing, long sinceNanos) implements IMetricsTracker {

        @Override
        public void recordConnectionAcquiredNanos(long nanos) {
            timing.waits().accept(nanos);
            own.recordConnectionAcquiredNanos(nanos);
        }

        @Override
        public void recordConnectionCreatedMillis(long millis) {
            own.recordConnectionCreatedMillis(millis);
        }

        @Override
        public void recordConnectionUsageMillis(long millis) {
            // A connection that was borrowed without a tracker counts from the clock's origin.
            if (millis >= 0 && millis <= (System.nanoTime() - sinceNanos) / 1_000_000) {
                timing.holds().accept(1_000_000 * millis + 500_000); // HikariCP rounds down
            }
            own.recordConnectionUsageMillis(millis);
        }

        @Override
        public void recordConnectionTimeout() {
            own.recordConnectionTimeout();
        }

        @Override
        public void close() {
            own.close();
        }
    }
}
