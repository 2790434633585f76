package io.swell.spring.servers;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import com.zaxxer.hikari.pool.HikariPool;
import io.swell.replica.processors.CallWaits;
import io.swell.server.ServerLoad.Usage;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Times the waits of requests and calls at the application's pools of HikariCP, and shows a server's load how full these are. */
final class HikariPools implements Adapter {

    private final ApplicationServers servers;
    private final ConfigurableListableBeanFactory beans;
    private final SingletonNames names;
    private final Set<DataSource> examined = Collections.newSetFromMap(new IdentityHashMap<>());

    /** With what takes their waits; null until the pool has started, which it may do only for its first connection. */
    private final IdentityHashMap<HikariDataSource, @Nullable LongConsumer> found = new IdentityHashMap<>();

    HikariPools(ApplicationServers servers, ConfigurableListableBeanFactory beans) {
        this.servers = servers;
        this.beans = beans;
        this.names = new SingletonNames(DataSource.class, beans);
    }

    @Override
    public void everySecond() {
        if (servers.counted().isPresent() || servers.hasDeploymentBeans()) {
            for (String name : names.get()) {
                examine(beans.getSingleton(name));
            }
            found.entrySet().forEach(this::watch);
        }
    }

    /** Looks behind proxies, and behind Spring's data sources that delegate or route. */
    private void examine(@Nullable Object candidate) {
        if (!(candidate instanceof DataSource source) || !examined.add(source)) {
            return;
        }
        BeanWrapper properties = new BeanWrapperImpl(source);
        if (properties.isReadableProperty("resolvedDataSources")
                && properties.getPropertyValue("resolvedDataSources") instanceof Map<?, ?> targets) {
            targets.values().forEach(this::examine);
        } else if (properties.isReadableProperty("targetDataSource")) {
            examine(properties.getPropertyValue("targetDataSource"));
        } else {
            try {
                if (source.isWrapperFor(HikariDataSource.class)) {
                    found.putIfAbsent(source.unwrap(HikariDataSource.class), null);
                }
            } catch (SQLException | UnsupportedOperationException e) {
                // it is no pool of HikariCP
            }
        }
    }

    private void watch(Map.Entry<HikariDataSource, @Nullable LongConsumer> entry) {
        HikariDataSource source = entry.getKey();
        if (!(source.getHikariPoolMXBean() instanceof HikariPool pool)) {
            return;
        }
        LongConsumer known = entry.getValue();
        LongConsumer waits = known != null
                ? known
                : servers.counted()
                        .map(load -> load.get().watchConnections(() -> usageOf(pool, source.getMaximumPoolSize())))
                        .orElse(CallWaits::gotConnectionAfter);
        entry.setValue(waits);
        IMetricsTracker present = trackerOf(pool);
        if (!(present instanceof Waits)) {
            pool.setMetricsTrackerFactory((name, statistics) -> new Waits(present, waits));
        }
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
    private record Waits(IMetricsTracker own, LongConsumer waits) implements IMetricsTracker {

        @Override
        public void recordConnectionAcquiredNanos(long nanos) {
            waits.accept(nanos);
            own.recordConnectionAcquiredNanos(nanos);
        }

        @Override
        public void recordConnectionCreatedMillis(long millis) {
            own.recordConnectionCreatedMillis(millis);
        }

        @Override
        public void recordConnectionUsageMillis(long millis) {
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
