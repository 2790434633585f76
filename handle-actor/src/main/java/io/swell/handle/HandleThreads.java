package io.swell.handle;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.DispatcherConfigurator;
import akka.dispatch.Dispatchers;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The dispatcher of handles. It runs them on the threads of the default dispatcher, and then, outside of the actor, lets the same
 * thread complete the future of the last call that was answered. That saves waking another thread, the dearest step of a single
 * call, and code that a caller has chained to the future still cannot block the handle.
 */
public final class HandleThreads {

    private static final String ID = "swell-handle-dispatcher";
    private static final ThreadLocal<@Nullable Turn> CURRENT = new ThreadLocal<>();

    private HandleThreads() {}

    /** Adds the dispatcher to the system, and returns the props of a handle that uses it. */
    public static Props register(ActorSystem<?> system) {
        Dispatchers dispatchers = Adapter.toClassic(system).dispatchers();
        Config config = dispatchers.defaultDispatcherConfig().withValue("id", ConfigValueFactory.fromAnyRef(ID));
        ExecutorServiceConfigurator executor = new ExecutorServiceConfigurator(config, dispatchers.prerequisites()) {
            @Override
            public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory unused) {
                return () -> new Borrowed(system.executionContext());
            }
        };
        dispatchers.registerConfigurator(ID, new DispatcherConfigurator(config, dispatchers.prerequisites()) {
            @Override
            public ExecutorServiceConfigurator configureExecutor() {
                return executor;
            }
        });
        return DispatcherSelector.fromConfig(ID);
    }

    /** Runs a caller's code on one of these threads: on this one after the handle's turn, if it is the last such code. */
    static void runAfterTurn(Runnable code, Executor threads) {
        Turn turn = CURRENT.get();
        if (turn == null) {
            threads.execute(code);
            return;
        }
        if (turn.last != null) {
            threads.execute(turn.last);
        }
        turn.last = code;
    }

    /** A handle processes some of its messages. */
    private static final class Turn implements Runnable {
        private final Runnable mailbox;
        private @Nullable Runnable last;

        Turn(Runnable mailbox) {
            this.mailbox = mailbox;
        }

        @Override
        public void run() {
            CURRENT.set(this);
            try {
                mailbox.run();
            } finally {
                CURRENT.set(null);
                if (last != null) {
                    last.run();
                }
            }
        }
    }

    /** Threads of another dispatcher, which also ends them. */
    private static final class Borrowed extends AbstractExecutorService {
        private final Executor threads;

        Borrowed(Executor threads) {
            this.threads = threads;
        }

        @Override
        public void execute(Runnable mailbox) {
            threads.execute(new Turn(mailbox));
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
}
