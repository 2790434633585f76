package io.swell.replica.processors;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Counts the threads that wait for a connection of a pool, or for a permit of a semaphore, by their stacks. From the times of calls alone, a
 * pool that is full now and then cannot be told from a dependency that is slow now and then.
 */
public final class PoolWaits {

    /**
     * The methods in which a thread waits: of any {@code DataSource}, of Commons Pool (Jedis, DBCP), and of Apache HttpClient 4 and 5.
     */
    private static final Set<String> METHODS =
            Set.of("getConnection", "borrowObject", "getPoolEntryBlocking", "acquireEndpoint");

    private static final int FRAMES = 16;

    /** The JVM stops while it reads stacks, so more threads are sampled. */
    private static final int MOST_THREADS = 64;

    private PoolWaits() {}

    /** At this instant. */
    @SuppressWarnings("deprecation") // Thread.threadId came with Java 19
    public static double among(Collection<Thread> threads) {
        List<Thread> parked = new ArrayList<>(threads);
        parked.removeIf(
                each -> each.getState() != Thread.State.WAITING && each.getState() != Thread.State.TIMED_WAITING);
        if (parked.isEmpty()) {
            return 0;
        }
        Collections.shuffle(parked);
        List<Thread> sample = parked.subList(0, Math.min(MOST_THREADS, parked.size()));
        List<StackTraceElement[]> stacks = new ArrayList<>();
        sample.stream().filter(VirtualThreads::isVirtual).forEach(each -> stacks.add(each.getStackTrace()));
        long[] ids = sample.stream()
                .filter(each -> !VirtualThreads.isVirtual(each))
                .mapToLong(Thread::getId)
                .toArray();
        Arrays.stream(ManagementFactory.getThreadMXBean().getThreadInfo(ids, FRAMES))
                .filter(Objects::nonNull)
                .map(ThreadInfo::getStackTrace)
                .forEach(stacks::add);
        return (double) stacks.stream().filter(PoolWaits::isInPool).count() * parked.size() / sample.size();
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
