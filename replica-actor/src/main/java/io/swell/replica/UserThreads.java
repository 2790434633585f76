package io.swell.replica;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MonitorableThreadFactory;
import com.typesafe.config.Config;
import io.swell.replica.threads.ThreadsOnDemand;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/**
 * The threads of a dispatcher for user code: as many as replicas need, up to {@code
 * thread-pool-executor.fixed-pool-size}.
 */
final class UserThreads extends ExecutorServiceConfigurator {

    private final int most;
    private final boolean virtual;

    /** Called by Akka, which finds this class by the dispatcher's {@code executor}. */
    UserThreads(Config dispatcher, DispatcherPrerequisites prerequisites) {
        super(dispatcher, prerequisites);
        this.most = dispatcher.getInt("thread-pool-executor.fixed-pool-size");
        this.virtual = prerequisites.settings().config().getBoolean("swell.replica-host.virtual-threads");
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        String name = threads instanceof MonitorableThreadFactory akkas ? akkas.name() + "-" + id : id;
        return () -> virtual ? virtual(id) : new ThreadsOnDemand(most, name, threads);
    }

    private static ExecutorService virtual(String id) {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name(id + "-", 0).factory());
    }
}
