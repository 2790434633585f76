package io.swell.replica.gate;

import io.swell.replica.heap.HeapBook.Collected;

/** What a {@link JobGate} reads of its JVM. Thread-safe. */
public interface NodeProbe {

    /** What a thread does at one instant. */
    enum Activity {
        /** It runs Java code, or waits for a processor. */
        COMPUTES,
        /** Java cannot tell a native call that computes from one that waits for a socket. */
        IN_NATIVE_CODE,
        WAITS
    }

    /**
     * The heap now.
     *
     * @param collections so far
     * @param latest of those
     * @param usedBytes with all garbage
     */
    record Heap(long collections, Collected latest, long usedBytes) {}

    long nanoTime();

    /** Runs the task once, on another thread. */
    void schedule(long delayNanos, Runnable task);

    /** Whole ones: a quarter of a processor is one core. */
    int cores();

    Activity activity(Thread thread);

    /** Negative if it is not known, as for a virtual thread. */
    long cpuNanos(Thread thread);

    /** Garbage included; 0 if it is not known. */
    long allocatedBytes(Thread thread);

    long maxHeapBytes();

    Heap heap();
}
