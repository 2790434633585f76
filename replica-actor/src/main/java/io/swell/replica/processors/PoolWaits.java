package io.swell.replica.processors;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Counts the threads that wait for a connection of a pool, or for a permit of a semaphore, by their stacks. From the times of calls alone, a
 * pool that is full now and then cannot be told from a dependency that is slow now and then.
 */
public final class PoolWaits {

    /**
     * The methods in which a thread waits: of any {@code DataSource}, of Commons Pool (Jedis, DBCP), of Apache HttpClient 4 and 5, and
     * of the concurrency limit of Spring's executor for virtual threads.
     */
    private static final Set<String> METHODS =
            Set.of("getConnection", "borrowObject", "getPoolEntryBlocking", "acquireEndpoint", "beforeAccess");

    private static final int FRAMES = 16;

    /** The JVM stops while it reads stacks, so more threads are sampled. */
    private static final int MOST_THREADS = 64;

    private PoolWaits() {}

    /**
     * Some threads at an instant.
     *
     * @param unread parked threads whose stacks were not read
     * @param weight how many threads each one that was read stands for
     */
    record Sample(Set<Thread> inPool, Set<Thread> unread, double weight) {}

    /** At this instant. */
    public static double among(Collection<Thread> threads) {
        Sample sample = sample(threads);
        return sample.inPool().size() * sample.weight();
    }

    static Sample sample(Collection<Thread> threads) {
        List<Thread> parked = new ArrayList<>(threads);
        parked.removeIf(
                each -> each.getState() != Thread.State.WAITING && each.getState() != Thread.State.TIMED_WAITING);
        if (parked.isEmpty()) {
            return new Sample(Set.of(), Set.of(), 1);
        }
        Collections.shuffle(parked);
        int read = Math.min(MOST_THREADS, parked.size());
        Set<Thread> inPool = new HashSet<>();
        List<Thread> platform = new ArrayList<>();
        for (Thread thread : parked.subList(0, read)) {
            if (!thread.isVirtual()) {
                platform.add(thread);
            } else if (isInPool(thread.getStackTrace())) {
                inPool.add(thread);
            }
        }
        ThreadInfo[] stacks = ManagementFactory.getThreadMXBean()
                .getThreadInfo(platform.stream().mapToLong(Thread::threadId).toArray(), FRAMES);
        for (int i = 0; i < stacks.length; i++) {
            if (stacks[i] != null && isInPool(stacks[i].getStackTrace())) {
                inPool.add(platform.get(i));
            }
        }
        return new Sample(inPool, new HashSet<>(parked.subList(read, parked.size())), (double) parked.size() / read);
    }

    private static boolean isInPool(StackTraceElement[] stack) {
        for (int i = 0; i < Math.min(FRAMES, stack.length); i++) {
            if (stack[i].getClassName().startsWith("sun.nio.ch.")) {
                return false; // a virtual thread that opens a connection
            }
            if (METHODS.contains(stack[i].getMethodName())
                    || stack[i].getClassName().equals(Semaphore.class.getName())) {
                return true;
            }
        }
        return false;
    }
}
