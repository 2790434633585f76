package io.swell.shared.threads;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.Mailbox;
import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The executor of a dispatcher that has no threads of its own. */
public final class SharedExecutor extends AbstractExecutorService {

    /** That of {@link DefaultThreads#DISPATCHER}. Akka tells it no actor system, so it takes that of its first actor. */
    public static final class OfDefaultThreads extends ExecutorServiceConfigurator {
        private volatile @Nullable DefaultThreads threads;

        /** Called by Akka. */
        public OfDefaultThreads(Config dispatcher, DispatcherPrerequisites prerequisites) {
            super(dispatcher, prerequisites);
        }

        @Override
        public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory unused) {
            return () -> new SharedExecutor(task -> threadsFor(task).execute(task));
        }

        private DefaultThreads threadsFor(Runnable task) {
            DefaultThreads known = threads;
            if (known == null) {
                known = DefaultThreads.of(((Mailbox) task).actor().system());
                threads = known;
            }
            return known;
        }
    }

    private final Executor threads;

    public SharedExecutor(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }
}
