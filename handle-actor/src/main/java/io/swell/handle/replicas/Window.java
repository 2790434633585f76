package io.swell.handle.replicas;

import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;

/**
 * How many messages a process may have open at one actor: those that it works on, and enough to keep it busy until an answer has brought
 * the next. Any more could not go to another replica that becomes free.
 *
 * @param tripNanos the usual round trip. Within the process it is a wait for threads, which takes milliseconds on busy CPUs
 * @param credit the messages that may wait for their turn, whatever the pace says. It grows as in TCP's slow start, and only while it is
 *     used. Quick turns may be followed by slow ones, and a message that comes back can go only to actors that have had no later one
 * @param size 0 if the slots of the routes apply
 */
public record Window(ReplicaPace pace, long tripNanos, int credit, int size) {

    private static final int FIRST_CREDIT = 4;

    /** Of a replica that has not told its pace yet. */
    public static final Window UNKNOWN =
            new Window(new ReplicaPace(ServingState.SERVING, 0, 0, false), 0, FIRST_CREDIT, 0);

    public static final int LONGEST_RUN = 64;

    /** The work in a run, beside which the cost of its request is small. */
    private static final long RUN_NANOS = 500_000;

    /** With runs of this length, a turn takes less than a request costs. */
    private static final int QUICK_RUN = 16;

    /** Covers the waking of threads on both sides. */
    private static final long SLACK_NANOS = 2_000_000;

    /** An actor that idles for a twentieth of its time gets no second message, which might wait behind a long turn. */
    private static final int TOLERATED_IDLE_DIVISOR = 20;

    /** What a crash can lose. It carries 200,000 messages a second over a trip of 20 ms. */
    private static final int MOST_AHEAD = 4_096;

    /** A trip that exceeds twice the usual one by more has met a pause or cold code. */
    private static final long LONGEST_JUMP_NANOS = 10_000_000;

    private static final int TRIPS_IN_MEAN = 8;

    /** Beside a shorter turn, an ordinary wait for a lock would seem long. */
    private static final long SLOW_NANOS = 10_000_000;

    /** A run takes about so many times as long as that wait. */
    private static final int RUN_PER_WAIT = 6;

    public Window with(ReplicaPace newer) {
        return of(newer, tripNanos, credit);
    }

    /** After an answer for so many of the {@code open} messages. */
    public Window with(ReplicaPace newer, long measuredTripNanos, int answered, int open) {
        long trip = Math.min(Math.max(0, measuredTripNanos), 2 * tripNanos + LONGEST_JUMP_NANOS);
        int grown = 2 * open >= credit ? Math.min(MOST_AHEAD, credit + answered) : credit;
        return of(newer, tripNanos + (trip - tripNanos) / TRIPS_IN_MEAN, grown);
    }

    /** The actor has given a part of a run back. */
    Window restarted() {
        return of(pace, tripNanos, FIRST_CREDIT);
    }

    private static Window of(ReplicaPace pace, long trip, int credit) {
        long turn = pace.turnNanos();
        if (pace.lanes() == 0 || turn == 0) {
            return new Window(pace, trip, credit, capped(pace.lanes(), pace));
        }
        long wanted = Math.max((SLACK_NANOS + 2 * trip) / turn, TOLERATED_IDLE_DIVISOR * trip > turn ? 1 : 0);
        long ahead = Math.min(wanted, Math.min(credit, ReplicaPace.MOST_AHEAD_NANOS / turn));
        return new Window(pace, trip, credit, capped(pace.lanes() + (int) ahead, pace));
    }

    private static int capped(int messages, ReplicaPace pace) {
        return pace.cap() == 0 ? messages : Math.min(messages, pace.cap());
    }

    public boolean isKnown() {
        return !equals(UNKNOWN);
    }

    /** The open messages below which a request may be sent. */
    public int limit(int slots) {
        if (!pace.state().takesMessages()) {
            return 0;
        }
        return size > 0 ? size : slots;
    }

    /**
     * Any room takes a whole run, which is at most half of what is sent ahead. Runs that were cut to the room would stay short for good, since
     * each answer frees only as much as it had (the silly window syndrome of TCP). Only a cap cuts them.
     *
     * @param open messages, with the first of this run
     */
    public int longestRun(int open) {
        int run = Math.min(credit, Math.max(runByPace(), Math.min(LONGEST_RUN, (size - pace.lanes()) / 2)));
        return pace.cap() == 0 ? run : Math.max(1, Math.min(run, Math.min(pace.cap() / 2, 1 + pace.cap() - open)));
    }

    /**
     * The run of a local actor that waits so long for its handle's lock; 1 unless its node is starved. There, the thread that has the lock
     * waits for a CPU too, and single messages would leave the actors idle for most of their time.
     */
    public int runAfterWaiting(long lockNanos) {
        return pace.cap() > 0 || pace.turnNanos() < SLOW_NANOS
                ? 1
                : Math.clamp(1 + RUN_PER_WAIT * lockNanos / pace.turnNanos(), 1, LONGEST_RUN);
    }

    private int runByPace() {

        return size == 0 || pace.turnNanos() == 0 ? 1 : Math.clamp(RUN_NANOS / pace.turnNanos(), 1, LONGEST_RUN);
    }

    /** Whether so many open requests keep a quick actor busy, and the next answer will take no longer than a run. */
    public boolean answersSoon(int requests) {
        return requests > 1 && pace.lanes() == 1 && runByPace() >= QUICK_RUN && tripNanos <= requests * RUN_NANOS;
    }

    /** The expected wait behind so many messages. A turn that is not known counts as long. */
    long waitNanos(int open) {
        return open * (pace.turnNanos() == 0 ? ReplicaPace.MOST_AHEAD_NANOS : pace.turnNanos());
    }
}
