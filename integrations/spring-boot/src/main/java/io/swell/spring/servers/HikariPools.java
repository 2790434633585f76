package io.swell.spring.servers;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import com.zaxxer.hikari.pool.HikariPool;
import io.swell.server.ServerLoad;
import io.swell.server.ServerLoad.Usage;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Shows a server's load the application's pools of HikariCP: how full they are, and how long each request waits for a connection. */
final class HikariPools implements Adapter {

    private final ApplicationServers servers;
    private final ConfigurableListableBeanFactory beans;
    private final Set<DataSource> examined = Collections.newSetFromMap(new IdentityHashMap<>());

    /** With what takes their waits; null until the pool has started, which it may do only for its first connection. */
    private final IdentityHashMap<HikariDataSource, @Nullable LongConsumer> found = new IdentityHashMap<>();

    HikariPools(ApplicationServers servers, ConfigurableListableBeanFactory beans) {
        this.servers = servers;
        this.beans = beans;
    }

    @Override
    public void everySecond() {
        servers.counted().ifPresent(load -> {
            for (String name : beans.getBeanNamesForType(DataSource.class, false, false)) {
                examine(beans.getSingleton(name));
            }
            found.entrySet().forEach(each -> watch(each, load.get()));
        });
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

    private static void watch(Map.Entry<HikariDataSource, @Nullable LongConsumer> entry, ServerLoad load) {
        HikariDataSource source = entry.getKey();
        if (!(source.getHikariPoolMXBean() instanceof HikariPool pool)) {
            return;
        }
        LongConsumer known = entry.getValue();
        LongConsumer waits =
                known != null ? known : load.watchConnections(() -> usageOf(pool, source.getMaximumPoolSize()));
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

    /** A pool has only one tracker, and no getter for it. Creating Micrometer's again would leave its gauges without values. */
    private static IMetricsTracker trackerOf(HikariPool pool) {
        Object delegate = new DirectFieldAccessor(pool).getPropertyValue("metricsTracker");
        DirectFieldAccessor fields = new DirectFieldAccessor(delegate == null ? pool : delegate);
        return fields.isReadableProperty("tracker")
                        && fields.getPropertyValue("tracker") instanceof IMetricsTracker tracker
                ? tracker
                : new IMetricsTracker() {};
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
