package io.swell.controller.load;

/**
 * Tells when the counters catch up with a long gap in the reports, as after a pause of the controller or a cut network. The requests of the
 * whole gap are then added within moments, so no rate can be taken from them.
 */
final class CatchUp {

    /** Shorter gaps are common on a busy machine. The policy {@code adaptive} evens them out by itself. */
    private static final long SHORTEST_GAP_MICROS = 10_000_000;

    /** A report that covers so much more time than has passed was one of the delayed ones. */
    private static final long LEAST_GAIN_MICROS = 1_000_000;

    /** How long a process may be silent. It grows with the interval of the reports; 0 until it is known. */
    private long expiryMicros;

    private long untilMicros = Long.MIN_VALUE;

    /** A busy controller reads the delayed reports slowly. It gets as long for them as the gap has lasted. */
    private long mayContinueUntilMicros = Long.MIN_VALUE;

    private boolean awaitsDecision;
    private long tookOverMicros = Long.MIN_VALUE;

    /** A process of an earlier controller was first asked for a snapshot, or has sent it. Its requests count from its next report on. */
    void tookOver(long nowMicros) {
        tookOverMicros = nowMicros;
    }

    boolean isTakingOver(long nowMicros) {
        return tookOverMicros >= nowMicros - expiryMicros;
    }

    void setExpiry(long micros) {
        expiryMicros = micros;
    }

    /**
     * A catch-up is followed by an equal time without one, so that processes that keep returning cannot stop the scaling.
     *
     * @param coveredMicros from the process's previous report to this one, by its own clock
     */
    void reported(long previousMicros, long coveredMicros, long nowMicros) {
        long passedMicros = nowMicros - previousMicros;
        if (isGap(previousMicros, nowMicros) && nowMicros - expiryMicros >= untilMicros) {
            mayContinueUntilMicros = nowMicros + passedMicros;
            continueFrom(nowMicros);
        } else if (nowMicros < mayContinueUntilMicros
                && previousMicros != ProcessLoad.NEVER
                && coveredMicros > passedMicros + LEAST_GAIN_MICROS) {
            continueFrom(nowMicros);
        }
    }

    private void continueFrom(long nowMicros) {
        untilMicros = nowMicros + expiryMicros;
        awaitsDecision = true;
    }

    /**
     * To be called before decisions. The time runs anew from the first ones, since a busy controller may need longer to get there.
     *
     * @param oldestReportMicros of the processes that are not missing; after a pause, the controller may decide before it marks any
     */
    boolean isUnderWay(long oldestReportMicros, long nowMicros) {
        if (awaitsDecision && nowMicros < mayContinueUntilMicros) {
            untilMicros = nowMicros + expiryMicros;
        }
        awaitsDecision = false;
        return nowMicros < untilMicros || isGap(oldestReportMicros, nowMicros);
    }

    private boolean isGap(long fromMicros, long toMicros) {
        return expiryMicros > 0
                && fromMicros != ProcessLoad.NEVER
                && toMicros - fromMicros > Math.max(SHORTEST_GAP_MICROS, expiryMicros);
    }
}
