package io.swell.handle.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.DispatcherConfigurator;
import akka.dispatch.Dispatchers;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.threads.SharedExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The Akka dispatcher on which the actors of handles run. It runs them on the {@link DefaultThreads}, and then, outside of
 * the actor, lets the same thread complete the futures of the calls that were answered. That saves waking another thread for each
 * call, its most expensive step. Code that a caller has chained to its future still blocks neither the handle nor other callers.
 */
public final class HandleThreads {

    private static final String ID = "swell-handle-dispatcher";
    private static final ThreadLocal<@Nullable MailboxRun> CURRENT = new ThreadLocal<>();

    /** Takes the turn that this thread's {@code tell} would have given to the pool. */
    private static final ThreadLocal<@Nullable List<Runnable>> KEPT = new ThreadLocal<>();

    /** Each turn wakes a thread, so a busy handle takes long ones; answers wait for the end of the turn, so it has a deadline. */
    private static final Map<String, Object> SETTINGS =
            Map.of("id", ID, "throughput", 100, "throughput-deadline-time", "1ms");

    private HandleThreads() {}

    /** Adds the dispatcher to the system, and returns the props of a handle that uses it. */
    public static Props register(ActorSystem<?> system) {
        Dispatchers dispatchers = Adapter.toClassic(system).dispatchers();
        Config config = ConfigFactory.parseMap(SETTINGS).withFallback(dispatchers.defaultDispatcherConfig());
        ExecutorServiceConfigurator executor = new ExecutorServiceConfigurator(config, dispatchers.prerequisites()) {
            @Override
            public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory unused) {
                Executor threads = threadsOf(system);
                return () -> new SharedExecutor(mailbox -> run(mailbox, threads));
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

    public static Executor threadsOf(ActorSystem<?> system) {
        return DefaultThreads.of(system);
    }

    /**
     * Tells a handle something. If that was idle, this thread runs its turn, which saves waking another one. It runs no code of callers.
     */
    public static void tellAndRun(ActorRef<HandleCommand> handle, HandleCommand message) {
        if (CURRENT.get() != null || Thread.currentThread().isInterrupted()) {
            handle.tell(message);
            return;
        }
        List<Runnable> mailboxes = new ArrayList<>(1);
        KEPT.set(mailboxes);
        try {
            handle.tell(message);
        } finally {
            KEPT.set(null);
            mailboxes.forEach(HandleThreads::runKeepingInterrupt);
        }
    }

    /** Akka takes a thread's interrupt after each message, and throws it. */
    private static void runKeepingInterrupt(Runnable mailbox) {
        try {
            Executors.callable(mailbox).call();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a caller's code after the turn of the handle that this thread runs, or else on one of these threads. */
    public static void runAfterTurn(Runnable code, Executor threads) {
        MailboxRun turn = CURRENT.get();
        if (turn == null) {
            threads.execute(code);
        } else {
            turn.callers.add(code);
        }
    }

    private static void run(Runnable mailbox, Executor threads) {
        List<Runnable> kept = KEPT.get();
        if (kept == null) {
            threads.execute(new MailboxRun(mailbox, threads));
        } else {
            kept.add(mailbox);
        }
    }

    /** A handle processes some of its messages, and then its callers continue. */
    private static final class MailboxRun implements Runnable {
        private final Runnable mailbox;
        private final Executor threads;
        private final List<Runnable> callers = new ArrayList<>();
        private final AtomicInteger taken = new AtomicInteger();

        MailboxRun(Runnable mailbox, Executor threads) {
            this.mailbox = mailbox;
            this.threads = threads;
        }

        @Override
        public void run() {
            CURRENT.set(this);
            try {
                mailbox.run();
            } finally {
                CURRENT.set(null);
                runCallers();
            }
        }

        /** Asks one more thread to help, in case a caller blocks this one. Usually it finds nothing left to do. */
        private void runCallers() {
            int next = taken.getAndIncrement();
            if (next + 1 < callers.size()) {
                threads.execute(this::runCallers);
            }
            for (; next < callers.size(); next = taken.getAndIncrement()) {
                callers.get(next).run();
            }
        }
    }
}
