package io.swell.controller.load.throughput;

/**
 * Finds out by trying whether more would help: more busy actors, slots, replicas or nodes. Measurements alone cannot tell, since a full
 * database looks like longer calls, and a partner with a limit like invalid messages. So a trial changes the number, measures again, and
 * compares.
 *
 * <pre>
 * OPEN ── tryFewer ──► FEWER ── hold ──► HOLD ── tryMore ──► MORE ── lift ──► OPEN
 *   ▲                    │                ▲                   │
 *   └───── takeBack ─────┘                └────── hold ───────┘
 * </pre>
 *
 * Each try can delay calls or make them fail. So a try that shows nothing is taken back in one step, and a limit is left alone for a pause,
 * which grows fourfold each time that the limit is found again. The number of tries thus grows only with the logarithm of the time, and a
 * limit outlives its cause by at most three times its own age.
 *
 * <p>The owner chooses the numbers and judges the measurements, since those differ for failures and for throughput. Time passes only with
 * the windows that it adds, and is in seconds. One thread only.
 */
public final class Trial {

    public enum Phase {
        /** There is no limit. */
        OPEN,
        /** Tries whether fewer do as well. */
        FEWER,
        /** Keeps a limit that a try has found. */
        HOLD,
        /** Tries whether more do better. */
        MORE
    }

    /** Stands for no limit. */
    public static final int NONE = Integer.MAX_VALUE;

    private static final int PAUSE_GROWTH = 4;

    private final double firstPause;
    private final double longestPause;

    private Phase phase = Phase.OPEN;
    private int limit = NONE;
    private int held = NONE;

    private ThroughputWindow before = ThroughputWindow.EMPTY;
    private ThroughputWindow measured = ThroughputWindow.EMPTY;
    private double settling;

    private double pause;
    private double age;

    public Trial(double firstPause, double longestPause) {
        this.firstPause = firstPause;
        this.longestPause = longestPause;
    }

    public Phase phase() {
        return phase;
    }

    public boolean isTrying() {
        return phase == Phase.FEWER || phase == Phase.MORE;
    }

    /** The number that is allowed now. */
    public int limit() {
        return limit;
    }

    /** The number that is allowed outside of tries. */
    public int held() {
        return held;
    }

    /** What the latest try is compared with. */
    public ThroughputWindow before() {
        return before;
    }

    /** The windows that have counted since the latest change. */
    public ThroughputWindow measured() {
        return measured;
    }

    /** Begins a try, which is measured once earlier calls have had so long to end. */
    public void tryFewer(int number, ThroughputWindow before, double settling) {
        this.before = before;
        enter(Phase.FEWER, number, settling);
    }

    /** Begins a try, which is measured once the further ones have had so long to take effect. */
    public void tryMore(int number, ThroughputWindow before, double settling) {
        this.before = before;
        enter(Phase.MORE, number, settling);
    }

    /** Ends a try without a finding. */
    public void takeBack() {
        enter(held == NONE ? Phase.OPEN : Phase.HOLD, held, 0);
    }

    /** Keeps a number that was found, or {@link #NONE}, and begins a pause. Findings in quick succession count as one. */
    public void hold(int number) {
        if (pause == 0 || age >= firstPause) {
            pause = Math.clamp(PAUSE_GROWTH * pause, firstPause, longestPause);
        }
        age = 0;
        move(number);
    }

    /** Changes the number that is held, while its pause goes on. */
    public void move(int number) {
        held = number;
        takeBack();
    }

    /** Removes the limit, and forgets its pauses. */
    public void lift() {
        pause = 0;
        move(NONE);
    }

    private void enter(Phase next, int number, double settling) {
        phase = next;
        limit = number;
        measureAfter(settling);
    }

    /** Drops what was measured, and goes on after so long. */
    public void measureAfter(double seconds) {
        measured = ThroughputWindow.EMPTY;
        settling = seconds;
    }

    public boolean isSettled() {
        return settling <= 0;
    }

    /**
     * Lets a window's time pass, and returns whether the window was measured.
     *
     * @param counts false if it says nothing about the present number
     */
    public boolean add(ThroughputWindow window, boolean counts) {
        boolean isMeasured = counts && isSettled();
        measured = isMeasured ? measured.plus(window) : measured;
        settling -= window.seconds();
        age += window.seconds();
        return isMeasured;
    }

    /** Whether the pause since the latest finding is over. */
    public boolean isDue() {
        return hasPaused(1);
    }

    /** Whether it is over so many times, for tries that cost more or promise less. */
    public boolean hasPaused(int times) {
        return age >= times * pause;
    }

    /** The length of the present pause; 0 without a finding. */
    public double pause() {
        return pause;
    }
}
