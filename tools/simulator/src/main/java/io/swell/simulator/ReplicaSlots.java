package io.swell.simulator;

import java.util.Arrays;

/**
 * Tracks the busy slots of each simulated replica, with a heap of the running replicas: the least busy first, then the oldest.
 * Replicas are numbered from the oldest; a draining one keeps its busy slots and leaves the heap.
 */
final class ReplicaSlots {

    private static final int ABSENT = -1;

    private int[] heap = new int[16];
    private int size;
    private int[] busy = new int[16];
    /** Index in the heap. */
    private int[] place = new int[16];

    ReplicaSlots() {
        Arrays.fill(place, ABSENT);
    }

    int size() {
        return size;
    }

    /** Any order; {@code index} below {@link #size}. */
    int replica(int index) {
        return heap[index];
    }

    int busy(int replica) {
        return busy[replica];
    }

    boolean isRunning(int replica) {
        return replica < place.length && place[replica] != ABSENT;
    }

    /** The replica for the next request. There must be one. */
    int leastBusy() {
        return heap[0];
    }

    /** A replica starts to run. */
    void add(int replica) {
        reserve(replica);
        busy[replica] = 0;
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
        }
        siftUp(size++, replica);
    }

    /** A replica starts to drain; its requests continue. */
    void remove(int replica) {
        int hole = place[replica];
        place[replica] = ABSENT;
        int last = heap[--size];
        if (hole < size) {
            siftDown(hole, last);
            if (heap[hole] == last) {
                siftUp(hole, last);
            }
        }
    }

    void occupy(int replica) {
        busy[replica]++;
        siftDown(place[replica], replica);
    }

    /** A request of a running or draining replica has ended. */
    void release(int replica) {
        busy[replica]--;
        if (place[replica] != ABSENT) {
            siftUp(place[replica], replica);
        }
    }

    /** A number of running replicas with the fewest busy slots, the newest first if they are equal. */
    int[] leastBusyNewestFirst(int count) {
        long[] keys = new long[size];
        for (int i = 0; i < size; i++) {
            keys[i] = ((long) busy[heap[i]] << 32) | (Integer.MAX_VALUE - heap[i]);
        }
        Arrays.sort(keys);
        int[] chosen = new int[count];
        for (int i = 0; i < count; i++) {
            chosen[i] = Integer.MAX_VALUE - (int) keys[i];
        }
        return chosen;
    }

    private void reserve(int replica) {
        int before = busy.length;
        if (replica >= before) {
            int capacity = Math.max(2 * before, replica + 1);
            busy = Arrays.copyOf(busy, capacity);
            place = Arrays.copyOf(place, capacity);
            Arrays.fill(place, before, capacity, ABSENT);
        }
    }

    private void siftUp(int from, int replica) {
        int hole = from;
        while (hole > 0) {
            int parent = (hole - 1) >>> 1;
            if (!isBefore(replica, heap[parent])) {
                break;
            }
            put(hole, heap[parent]);
            hole = parent;
        }
        put(hole, replica);
    }

    private void siftDown(int from, int replica) {
        int hole = from;
        for (int child = 2 * hole + 1; child < size; child = 2 * hole + 1) {
            if (child + 1 < size && isBefore(heap[child + 1], heap[child])) {
                child++;
            }
            if (isBefore(replica, heap[child])) {
                break;
            }
            put(hole, heap[child]);
            hole = child;
        }
        put(hole, replica);
    }

    private boolean isBefore(int one, int other) {
        return busy[one] != busy[other] ? busy[one] < busy[other] : one < other;
    }

    private void put(int index, int replica) {
        heap[index] = replica;
        place[replica] = index;
    }
}
