package io.swell.node.servers;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;

/** Finds locks that will never be released. Java tells a lock's owner only for platform threads. */
final class Deadlocks {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private Deadlocks() {}

    /** Stops no thread, and holds for virtual threads too. */
    static boolean waitsForLock(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        Class<?> owner = blocker == null ? Object.class : blocker.getClass().getNestHost();
        return thread.getState() == Thread.State.BLOCKED
                || Lock.class.isAssignableFrom(owner)
                || ReadWriteLock.class.isAssignableFrom(owner);
    }

    /** Why some of these threads will never go on. Empty if the owners of their locks may only be slow. */
    static Optional<String> among(List<Thread> threads) {
        Map<Long, ThreadInfo> all = new HashMap<>();
        for (ThreadInfo each : THREADS.dumpAllThreads(false, false)) {
            all.put(each.getThreadId(), each);
        }
        return threads.stream()
                .flatMap(thread -> follow(thread.threadId(), all).stream())
                .findFirst();
    }

    private static Optional<String> follow(long thread, Map<Long, ThreadInfo> all) {
        Set<Long> passed = new HashSet<>();
        ThreadInfo at = all.get(thread);
        while (at != null && at.getLockOwnerId() >= 0 && at.getThreadState() != Thread.State.TIMED_WAITING) {
            if (!passed.add(at.getThreadId())) {
                return Optional.of("threads wait for each other's locks");
            }
            at = all.get(at.getLockOwnerId());
        }
        return at != null && !passed.isEmpty() && isIdle(at)
                ? Optional.of("a thread has finished its task without releasing a lock")
                : Optional.empty();
    }

    /** In Java's pool of threads, or in Tomcat's. */
    private static boolean isIdle(ThreadInfo thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("getTask")
                        && frame.getClassName().endsWith(".ThreadPoolExecutor"));
    }
}
