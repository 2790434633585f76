package io.swell.replica.processors;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/** Samples the virtual threads of one deployment. Neither Java nor the kernel counts their processor time. */
public final class VirtualThreads {

    /**
     * The threads at an instant.
     *
     * @param mounted on a carrier thread
     * @param runnable mounted, or waiting for a carrier
     */
    public record Sample(int mounted, int runnable) {}

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    /** A factory whose threads are sampled. Each must be started. */
    public ThreadFactory measuring(ThreadFactory virtual) {
        return task -> {
            Thread thread = virtual.newThread(() -> {
                try {
                    task.run();
                } finally {
                    threads.remove(Thread.currentThread());
                }
            });
            threads.add(thread); // before it runs: most of a crowd waits for its first turn
            return thread;
        };
    }

    public List<Thread> threads() {
        return List.copyOf(threads);
    }

    public Sample sample() {
        int mounted = 0;
        int runnable = 0;
        for (Thread thread : threads) {
            if (thread.getState() == Thread.State.RUNNABLE) {
                runnable++;
                // Only this text tells a thread that computes from one that waits behind it:
                // "…/runnable@ForkJoinPool-1-worker-1".
                mounted += thread.toString().contains("/runnable@") ? 1 : 0;
            }
        }
        return new Sample(mounted, runnable);
    }
}
