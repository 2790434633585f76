package io.swell.controller.saved.file;

/**
 * Times of saved entries. Of two entries with the same name, the one with the higher time counts, also if two groups of
 * nodes made them without knowing of each other and meet later.
 *
 * <p>A controller only replaces an entry that it has read, and gives the new one a higher time. What operators do also
 * takes the time of day, since nothing else orders two commands to nodes that did not know of each other. What a
 * controller decides by itself only adds one. So it never outranks a later command, and a controller that starts and
 * decides nothing changes no time at all.
 */
public final class EntryTime {

    /** Automatic changes that fit between two commands a millisecond apart. More of them do no harm. */
    private static final int AUTOMATIC_BITS = 21;

    /** In the year 2109. */
    private static final long LATEST_MILLIS = Long.MAX_VALUE >> AUTOMATIC_BITS;

    private EntryTime() {}

    /**
     * The time of an entry that an operator changed.
     *
     * @param previous time of the entry it replaces; 0 for none
     * @param epochMillis milliseconds since 1970
     */
    public static long ofCommand(long previous, long epochMillis) {
        long byClock = Math.clamp(epochMillis, 0, LATEST_MILLIS) << AUTOMATIC_BITS;
        return Math.max(previous + 1, byClock);
    }

    /**
     * The time of an entry that a controller changed by itself.
     *
     * @param previous time of the entry it replaces; 0 for none
     */
    public static long ofDecision(long previous) {
        return previous + 1;
    }
}
