package io.swell.replica.threads;

import io.swell.replica.ReplicaContext;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks outside of the thread limit of a deployment's dispatcher: methods, streams, batches and loads. They wait for each other,
 * so under a common limit those that wait could hold all threads. Slots, one thread for each batcher and the bound of a cache limit them instead.
 */
public final class SpareThreads implements Executor {

    /** The context of a running replica. */
    public interface Owner {
        SpareThreads spareThreads();
    }

    /** For dispatchers of other kinds, and for code that outlasts its dispatcher's threads. */
    private static final Executor ELSEWHERE = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "swell-spare-thread");
        thread.setDaemon(true);
        return thread;
    });

    private final @Nullable ThreadsOnDemand pool;

    private SpareThreads(@Nullable ThreadsOnDemand pool) {
        this.pool = pool;
    }

    /** To be called on a thread of the replica. Sharing its pool saves a short method two changes of thread. */
    public static SpareThreads ofThisThread() {
        return new SpareThreads(ThreadsOnDemand.current());
    }

    /** Those of a replica; the executor of a context that a test has made. */
    public static Executor of(ReplicaContext replica) {
        return replica instanceof Owner owner ? owner.spareThreads() : replica.executor();
    }

    /** As {@link #of}, but methods stay on a dispatcher that the operator has chosen. */
    public static Executor forMethods(ReplicaContext replica) {
        return replica instanceof Owner owner && owner.spareThreads().pool != null
                ? owner.spareThreads()
                : replica.executor();
    }

    /** For code outside of a replica. */
    public static Executor elsewhere() {
        return ELSEWHERE;
    }

    @Override
    public void execute(Runnable task) {
        try {
            if (pool != null) {
                pool.executeUnlimited(task);
                return;
            }
        } catch (RejectedExecutionException e) {
            if (pool == null || !pool.isShutdown()) {
                throw e;
            }
        }
        ELSEWHERE.execute(task);
    }
}
