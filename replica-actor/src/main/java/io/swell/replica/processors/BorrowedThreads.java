package io.swell.replica.processors;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * Measures the CPU time of one replica's asynchronous code. A thread that completes a call has worked for it, so the call is charged
 * with what that thread has used since it last completed one. Thread-safe.
 */
public final class BorrowedThreads {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** The threads of Tomcat, Jetty, Undertow, Reactor Netty and Vert.x mostly serve the application's own requests. */
    private static final Pattern WEB_SERVER =
            Pattern.compile("https?-(nio|jsse|openssl)|qtp|XNIO|reactor-http|vert\\.x-eventloop");

    private static final class Account {
        final boolean isCharged;
        /** Of the actor system, and not one of Swell's. */
        final boolean isOfDispatcher;

        long cpuNanos;

        Account(String thread, String system) {
            isCharged = !thread.matches(Pattern.quote(system) + "-(swell|\\w+\\.).*")
                    && !WEB_SERVER.matcher(thread).lookingAt();
            isOfDispatcher = thread.startsWith(system + "-") && !thread.startsWith(system + "-swell");
        }
    }

    /** The common pool erases thread-local values between tasks, so those only spare the lock of this map. */
    private static final Map<Thread, Account> ACCOUNTS = Collections.synchronizedMap(new WeakHashMap<>());

    private static final ThreadLocal<Account> ACCOUNT = new ThreadLocal<>();

    private final AtomicLong cpuNanos = new AtomicLong();
    private volatile boolean chargesDispatchers;

    /** From now on the threads of Akka's dispatchers count too, for actors that {@link ChildActors} cannot measure. */
    void chargeDispatchers() {
        chargesDispatchers = true;
    }

    /**
     * To be called on the thread that completes a call.
     *
     * @param system name of the actor system, whose threads are Swell's or have a {@link ThreadGauge}
     */
    public void completes(long begunNanos, String system) {
        if (!THREADS.isCurrentThreadCpuTimeSupported() || Thread.currentThread().isVirtual()) {
            return;
        }
        Account account = ACCOUNT.get();
        if (account == null) {
            account = ACCOUNTS.computeIfAbsent(Thread.currentThread(), thread -> new Account(thread.getName(), system));
            ACCOUNT.set(account);
        }
        if (account.isCharged || (chargesDispatchers && account.isOfDispatcher)) {
            long before = account.cpuNanos;
            account.cpuNanos = Math.max(before, THREADS.getCurrentThreadCpuTime());
            cpuNanos.addAndGet(Math.min(account.cpuNanos - before, System.nanoTime() - begunNanos));
        }
    }

    /**
     * Returns CPU time that has not been taken yet. A long call is charged at its end, and the limit spreads that over the next readings.
     *
     * @param busySeconds that calls have spent in the replica since the last reading
     */
    public double takeSeconds(double busySeconds) {
        long most = (long) (busySeconds * 1e9);
        return Math.min(most, cpuNanos.getAndUpdate(all -> Math.max(0, all - most))) / 1e9;
    }
}
