package io.swell.shared.threads;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A fork-join pool that a reused task can break. */
final class BrokenPoolTest {

    /** As such a pool once it is broken. */
    public static final class Refusing extends ExecutorServiceConfigurator {
        public Refusing(Config dispatcher, DispatcherPrerequisites prerequisites) {
            super(dispatcher, prerequisites);
        }

        @Override
        public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory unused) {
            return () -> new SharedExecutor(_ -> {
                throw new RejectedExecutionException("Queue capacity exceeded");
            });
        }
    }

    private final ActorSystem system = ActorSystem.create(
            "shop",
            ConfigFactory.parseString(DefaultThreads.CALLERS + ".executor = \"" + Refusing.class.getName() + "\""));

    @AfterEach
    void stop() {
        system.terminate();
    }

    @Test
    void swellsTasksRunThoughTheProgramsDispatcherRefusesThem() throws Exception {
        for (int i = 0; i < 3; i++) {
            int number = i;
            assertThat(CompletableFuture.supplyAsync(() -> number, DefaultThreads.of(system))
                            .get(1, TimeUnit.MINUTES))
                    .isEqualTo(number);
        }
    }

    /** Like a mailbox, it is both kinds of task. */
    @SuppressWarnings("serial")
    private static final class Reused extends RecursiveAction implements Runnable {
        final CompletableFuture<String> ranAs = new CompletableFuture<>();

        @Override
        protected void compute() {
            ranAs.complete("itself in the queue");
        }

        @Override
        public void run() {
            ranAs.complete("a new task");
        }
    }

    @Test
    void aMailboxNeverEntersTheQueueItself() throws Exception {
        var prerequisites = system.dispatchers().prerequisites();
        Reused mailbox = new Reused();

        try (ExecutorService pool = new FreshTasks(system.dispatchers().defaultDispatcherConfig(), prerequisites)
                .createExecutorServiceFactory("fresh", prerequisites.threadFactory())
                .createExecutorService()) {
            pool.execute(mailbox);

            assertThat(mailbox.ranAs.get(1, TimeUnit.MINUTES)).isEqualTo("a new task");
        }
    }
}
