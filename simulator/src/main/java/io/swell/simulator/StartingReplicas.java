package io.swell.simulator;

/**
 * The simulated replicas that are still starting. They become ready in the order in which they were ordered; the newest are cancelled
 * first.
 */
final class StartingReplicas {

    private double[] readyAt = new double[16];
    private int[] replicas = new int[16];
    private int head;
    private int size;

    int size() {
        return size;
    }

    /** When the oldest is ready; {@link Double#POSITIVE_INFINITY} if there is none. */
    double nextAt() {
        return size == 0 ? Double.POSITIVE_INFINITY : readyAt[head];
    }

    /** Adds one, which is ready no earlier than the others. */
    void add(int replica, double ready) {
        if (size == replicas.length) {
            grow();
        }
        int slot = (head + size++) & (replicas.length - 1);
        readyAt[slot] = size == 1 ? ready : Math.max(ready, readyAt[(slot - 1) & (replicas.length - 1)]);
        replicas[slot] = replica;
    }

    /** Removes the oldest one. */
    int pollOldest() {
        int replica = replicas[head];
        head = (head + 1) & (replicas.length - 1);
        size--;
        return replica;
    }

    /** Cancels the newest one. */
    void dropNewest() {
        size--;
    }

    private void grow() {
        double[] moreReady = new double[2 * size];
        int[] moreReplicas = new int[2 * size];
        for (int i = 0; i < size; i++) {
            int slot = (head + i) & (size - 1);
            moreReady[i] = readyAt[slot];
            moreReplicas[i] = replicas[slot];
        }
        readyAt = moreReady;
        replicas = moreReplicas;
        head = 0;
    }
}
