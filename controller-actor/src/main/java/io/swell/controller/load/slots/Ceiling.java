package io.swell.controller.load.slots;

/** A limit on the slots that was found by experience. It is tested again and it fades, both more slowly each time that it is confirmed. */
final class Ceiling {

    static final int NONE = Integer.MAX_VALUE;

    private static final double FIRST_PAUSE_SECONDS = 15;
    private static final double LONGEST_PAUSE_SECONDS = 3_600;

    private final double leastFadeSeconds;
    private int slots = NONE;
    private double pauseSeconds;
    private double testSeconds;
    private double ageSeconds;
    private double unchangedSeconds;

    /** @param leastFadeSeconds between two rises by a quarter */
    Ceiling(double leastFadeSeconds) {
        this.leastFadeSeconds = leastFadeSeconds;
    }

    int slots() {
        return slots;
    }

    boolean exists() {
        return slots != NONE;
    }

    /** Whether it was found more than once. */
    boolean isConfirmed() {
        return exists() && pauseSeconds > FIRST_PAUSE_SECONDS;
    }

    boolean mayBeTested() {
        return !exists() || ageSeconds >= testSeconds;
    }

    void set(int found) {
        slots = Math.max(MeasuredSlots.FIRST, found);
        if (ageSeconds >= FIRST_PAUSE_SECONDS || pauseSeconds == 0) { // steps in a row are one finding
            pauseSeconds = Math.clamp(4 * pauseSeconds, FIRST_PAUSE_SECONDS, LONGEST_PAUSE_SECONDS);
        }
        testSeconds = pauseSeconds;
        ageSeconds = 0;
        unchangedSeconds = 0;
    }

    void postponeTest() {
        testSeconds = Math.min(LONGEST_PAUSE_SECONDS, 4 * pauseSeconds);
    }

    void remove() {
        slots = NONE;
        pauseSeconds = 0;
    }

    /** Lets time pass. It ends once it has faded beyond the bound. */
    void age(double seconds, boolean fades, int bound) {
        ageSeconds += seconds;
        unchangedSeconds += fades ? seconds : 0;
        if (exists() && unchangedSeconds >= Math.max(leastFadeSeconds, pauseSeconds)) {
            unchangedSeconds = 0;
            slots = (int) Math.round(MeasuredSlots.MARGIN * slots);
            if (slots >= bound) {
                remove();
            }
        }
    }
}
