package io.swell.controller.status.verdict;

import java.nio.ByteBuffer;

/** What a verdict counts in some period. */
@SuppressWarnings("EnumOrdinal") // the saved format fixes the order
final class Tally {

    /** Their order is part of the saved format. */
    enum Count {
        SECONDS,
        RAN_NODE_SECONDS,
        SWELL_NODE_SECONDS,
        REQUESTS,
        LATE,
        SWELL_LATE,
        /** The nodes were full or stalled. Their queue raises Swell's number, and callers that give up lower it. */
        OVERLOADED_SECONDS,
        /** Swell's nodes would have been far fuller than any were, so an unseen limit might have shown. */
        UNTRIED_SECONDS,
        /** A node did not report, or a new controller held the nodes that it found. */
        UNSURE_SECONDS,
        HPA_NODE_SECONDS,
        HPA_LATE
    }

    private static final int COUNTS = Count.values().length;

    /** The others are in the appendix of the saved format. */
    private static final int MAIN_COUNTS = Count.HPA_NODE_SECONDS.ordinal();

    static final int BYTES = COUNTS * Float.BYTES;

    private final double[] counts = new double[COUNTS];

    double get(Count count) {
        return counts[count.ordinal()];
    }

    Tally add(Count count, double amount) {
        counts[count.ordinal()] += amount;
        return this;
    }

    Tally add(Tally other) {
        for (int i = 0; i < COUNTS; i++) {
            counts[i] += other.counts[i];
        }
        return this;
    }

    double guessedSeconds() {
        return get(Count.OVERLOADED_SECONDS) + get(Count.UNTRIED_SECONDS) + get(Count.UNSURE_SECONDS);
    }

    /** At most 1, though a request may arrive in one period and be late in the next. */
    double shareOfRequests(Count count) {
        return Math.clamp(get(count) / Math.max(1, get(Count.REQUESTS)), 0, 1);
    }

    void write(ByteBuffer out) {
        for (int i = 0; i < MAIN_COUNTS; i++) {
            out.putFloat((float) counts[i]);
        }
    }

    void writeAppendix(ByteBuffer out) {
        for (int i = MAIN_COUNTS; i < COUNTS; i++) {
            out.putFloat((float) counts[i]);
        }
    }

    /** Without an appendix, Swell's own figures are the best estimate for an HPA that follows it. */
    static Tally read(ByteBuffer in) {
        Tally tally = new Tally();
        for (int i = 0; i < MAIN_COUNTS; i++) {
            tally.counts[i] = in.getFloat();
        }
        return tally.add(Count.HPA_NODE_SECONDS, tally.get(Count.SWELL_NODE_SECONDS))
                .add(Count.HPA_LATE, tally.get(Count.SWELL_LATE));
    }

    void readAppendix(ByteBuffer in) {
        for (int i = MAIN_COUNTS; i < COUNTS; i++) {
            counts[i] = in.getFloat();
        }
    }
}
