package io.swell.controller.decision;

/**
 * Compact storage for a look-back window: a queue of up to 64 consecutive periods, each with its length and the growth of an integral
 * in it. Each deployment has one, so values take 4 bytes where they fit: 35 minutes, or half a second of 4,000 requests.
 */
final class WindowBuckets {

    /** A power of two. */
    static final int CAPACITY = 64;

    /** Stands for a value that is in {@link #large}. */
    private static final int LARGE = Integer.MIN_VALUE;

    private static final long[] NONE = {};

    /** A ring of pairs: length and growth. */
    private final int[] cells = new int[2 * CAPACITY];

    /** Has the same indexes, while a value does not fit its cell. */
    private long[] large = NONE;

    private int largeValues;
    private int oldest;
    private int size;

    int size() {
        return size;
    }

    /** @param bucket 0 is the oldest */
    long micros(int bucket) {
        return get(cell(bucket));
    }

    /** In request-microseconds; may be negative. */
    long growth(int bucket) {
        return get(cell(bucket) + 1);
    }

    /** Adds the newest; there must be room. */
    void add(long micros, long growth) {
        int cell = cell(size++);
        set(cell, micros);
        set(cell + 1, growth);
    }

    void removeOldest() {
        release(cell(0));
        release(cell(0) + 1);
        oldest = (oldest + 1) % CAPACITY;
        size--;
    }

    private int cell(int bucket) {
        return 2 * ((oldest + bucket) & (CAPACITY - 1));
    }

    /** The first condition lets the compiler leave the second out of a loop over all buckets. */
    private long get(int cell) {
        return largeValues > 0 && cells[cell] == LARGE ? large[cell] : cells[cell];
    }

    private void set(int cell, long value) {
        cells[cell] = value == (int) value ? (int) value : LARGE;
        if (cells[cell] == LARGE) {
            if (largeValues++ == 0) {
                large = new long[cells.length];
            }
            large[cell] = value;
        }
    }

    private void release(int cell) {
        if (cells[cell] == LARGE && --largeValues == 0) {
            large = NONE;
        }
    }
}
