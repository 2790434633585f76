package io.swell.shared.threads;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.ForkJoinExecutorConfigurator;
import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Akka's fork-join executor, which gets a new task for each turn of an actor. Akka submits an actor's mailbox itself, again and again. A
 * thread that is paused while it takes one may find it in the same slot later, and then sets the queue's index back. From Java 22 on, the
 * queue refuses all tasks after that. {@code swell-node.conf} names this class for the dispatchers of the cluster.
 */
public final class FreshTasks extends ExecutorServiceConfigurator {

    private final ForkJoinExecutorConfigurator usual;

    /** Called by Akka. */
    public FreshTasks(Config dispatcher, DispatcherPrerequisites prerequisites) {
        super(dispatcher, prerequisites);
        usual = new ForkJoinExecutorConfigurator(dispatcher.getConfig("fork-join-executor"), prerequisites);
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        ExecutorServiceFactory pools = usual.createExecutorServiceFactory(id, threads);
        return () -> new Wrapping(pools.createExecutorService());
    }

    private static final class Wrapping extends AbstractExecutorService {
        private final ExecutorService pool;

        Wrapping(ExecutorService pool) {
            this.pool = pool;
        }

        /** A mailbox is a {@code ForkJoinTask}, which the pool would queue as it is. For a plain {@code Runnable}, it makes a new task. */
        @Override
        @SuppressWarnings("UnnecessaryMethodReference")
        public void execute(Runnable task) {
            pool.execute(task::run);
        }

        @Override
        public void shutdown() {
            pool.shutdown();
        }

        @Override
        public List<Runnable> shutdownNow() {
            return pool.shutdownNow();
        }

        @Override
        public boolean isShutdown() {
            return pool.isShutdown();
        }

        @Override
        public boolean isTerminated() {
            return pool.isTerminated();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
            return pool.awaitTermination(timeout, unit);
        }
    }
}
