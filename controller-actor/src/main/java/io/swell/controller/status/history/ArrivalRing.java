package io.swell.controller.status.history;

import java.util.stream.IntStream;

/**
 * Requests in each second of the last hour, in one byte a second. Counts up to {@value #EXACT} are exact. Larger ones, up
 * to 690,000, are rounded by at most 3.5 %, and the next large count makes up for the difference.
 */
final class ArrivalRing {

    static final int SECONDS = 3_600;

    private static final int EXACT = 128;
    private static final double RATIO = 1.07;
    private static final int[] COUNTS = IntStream.range(0, 256)
            .map(code -> code <= EXACT ? code : (int) Math.round(EXACT * Math.pow(RATIO, code - EXACT)))
            .toArray();

    private final byte[] codes = new byte[SECONDS];

    /** The newest second that was written, counted from 1970. */
    private long newest = -1;

    private long roundedOff;

    /** Adds whole requests that arrived between two instants, spread evenly. */
    void add(long fromMillis, long toMillis, long requests) {
        long placed = 0;
        for (long second = fromMillis / 1_000; placed < requests; second++) {
            long end = Math.min(toMillis, (second + 1) * 1_000);
            long due = end == toMillis
                    ? requests
                    : Math.round((double) requests * (end - fromMillis) / (toMillis - fromMillis));
            set(second, get(second) + due - placed);
            placed = due;
        }
    }

    int get(long second) {
        return second > newest || second <= newest - SECONDS ? 0 : COUNTS[Byte.toUnsignedInt(codes[cell(second)])];
    }

    void set(long second, long requests) {
        for (long next = Math.max(newest + 1, second - SECONDS + 1); next <= second; next++) {
            codes[cell(next)] = 0;
        }
        newest = Math.max(newest, second);
        if (second > newest - SECONDS) {
            codes[cell(second)] = (byte) (requests <= EXACT ? requests : rounded(requests));
        }
    }

    private int rounded(long requests) {
        long most = Math.round(requests * (RATIO - 1)); // what was rounded off a peak must not distort a small count
        long wanted = Math.min(COUNTS[COUNTS.length - 1], requests + Math.max(-most, Math.min(most, roundedOff)));
        int code = EXACT + (int) Math.round(Math.log((double) wanted / EXACT) / Math.log(RATIO));
        roundedOff = wanted - COUNTS[code];
        return code;
    }

    private static int cell(long second) {
        return Math.floorMod(second, SECONDS);
    }
}
