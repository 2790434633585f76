package io.swell.controller.load.slots;

/** The time since the last answer of a deployment, or of one of its nodes. */
public final class Silence {

    /** Fewer open calls may just be long ones, and are no load worth a replica. */
    public static final int LEAST_CALLS = MeasuredSlots.FIRST;

    /** A pause of a JVM or a database is over by then, so it is neither reported nor given a replica. */
    private static final double PATIENCE_SECONDS = 10;

    private double seconds;
    private double callSeconds;
    private boolean isStall;

    /**
     * Takes in some seconds without an answer.
     *
     * @param calls that could have been answered, on average
     */
    public void add(double moreSeconds, double calls, double usualSeconds) {
        seconds += moreSeconds;
        callSeconds += moreSeconds * calls;
        isStall |= seconds > UsualTime.OVERDUE * usualSeconds && callSeconds > UsualTime.ENOUGH_ANSWERS * usualSeconds;
    }

    public void end() {
        seconds = 0;
        callSeconds = 0;
        isStall = false;
    }

    /** Whether the calls are overdue, and more answers are missing than chance explains. */
    public boolean isStall() {
        return isStall;
    }

    public boolean isLastingStall() {
        return isStall && seconds >= PATIENCE_SECONDS;
    }

    public double seconds() {
        return seconds;
    }
}
