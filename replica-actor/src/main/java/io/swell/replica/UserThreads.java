package io.swell.replica;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MonitorableThreadFactory;
import com.typesafe.config.Config;
import io.swell.replica.threads.ThreadsOnDemand;
import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of a dispatcher for user code: as many as replicas need, up to {@code
 * thread-pool-executor.fixed-pool-size}.
 */
final class UserThreads extends ExecutorServiceConfigurator {

    private static final Logger LOG = LoggerFactory.getLogger(UserThreads.class);

    private final int most;
    private final boolean virtual;

    /** Called by Akka, which finds this class by the dispatcher's {@code executor}. */
    UserThreads(Config dispatcher, DispatcherPrerequisites prerequisites) {
        super(dispatcher, prerequisites);
        this.most = dispatcher.getInt("thread-pool-executor.fixed-pool-size");
        // Up to version 0.8, the key was in the dispatcher's section.
        this.virtual = dispatcher.hasPath("virtual-threads")
                ? dispatcher.getBoolean("virtual-threads")
                : prerequisites.settings().config().getBoolean("swell.replica-host.virtual-threads");
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        String name = threads instanceof MonitorableThreadFactory akkas ? akkas.name() + "-" + id : id;
        Supplier<ExecutorService> platform = () -> new ThreadsOnDemand(most, name, threads);
        return () -> virtual ? virtual(id, platform) : platform.get();
    }

    /** By reflection, since they came with Java 21. */
    private static ExecutorService virtual(String id, Supplier<ExecutorService> platform) {
        try {
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            Class<?> type = Class.forName("java.lang.Thread$Builder");
            builder = type.getMethod("name", String.class, long.class).invoke(builder, id + "-", 0L);
            ThreadFactory threads = (ThreadFactory) type.getMethod("factory").invoke(builder);
            return (ExecutorService) Executors.class
                    .getMethod("newThreadPerTaskExecutor", ThreadFactory.class)
                    .invoke(null, threads);
        } catch (NoSuchMethodException | ClassNotFoundException | IllegalAccessException e) {
            LOG.warn(
                    "virtual-threads needs Java 21 or later; uses ordinary threads. Upgrade Java, or turn the key off. dispatcher={}",
                    id);
            return platform.get();
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("virtual threads cannot be used", e);
        }
    }
}
