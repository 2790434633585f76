package io.swell.handle.statistics;

import java.time.Duration;

/**
 * Decides how many calls this process gives to a replica that warms up, by comparing their times with those of warm replicas.
 * A replica that is five times slower is offered about a fifth of the calls, and so is about as busy as the others, however many processes
 * call it. Its concurrency begins at one, and grows like TCP's window while it keeps up. Long calls begin with more: cold code adds
 * little to them, and the first answer comes late. Thread-safe.
 */
public final class SlowStart {

    private static final double FIRST_SLOWNESS = 5;

    /** Until it has answered, cold code is expected to add at most this to a call. */
    private static final double FIRST_DELAY_NANOS = 1e9;

    /** The first window lets a call begin this often, on average. */
    private static final long FIRST_PACE_NANOS = Duration.ofMillis(250).toNanos();

    /** Code needs calls to become warm, so it is offered at least a tenth of them. */
    private static final double MOST_SLOWNESS = 10;

    private static final double KEEPS_UP = 1.25;

    /** From here on, its host may count it as warm. */
    private static final double NEARLY_WARM = 2;

    /** Warm replicas must keep some calls, since theirs give the usual time. */
    private static final double TIES_WON = 0.75;

    /** Of the latest call in the mean. The mean is geometric, so that a single large request changes little. */
    private static final double WEIGHT = 0.25;

    /** Added to both times, since one replica may be in this process and the other behind the network. */
    private static final double NETWORK_NANOS = 1e6;

    /** A waiting call asks again within this time, even if its timer is late. */
    private static final long ASKS_AGAIN_NANOS = Duration.ofMillis(50).toNanos();

    private double slowness = FIRST_SLOWNESS;
    private double leastSlowness = FIRST_SLOWNESS;
    private int window = 1;
    private boolean knowsUsual;
    private boolean wasNeeded;
    private long neededSinceNanos;
    private long neededUntilNanos;

    /**
     * A call has left its slot. A quick failure says nothing about speed.
     *
     * @param usualNanos at warm replicas; 0 if that is not known
     * @param concurrent calls of this process at the replica, with this one
     */
    public synchronized void ended(long tookNanos, long usualNanos, int concurrent, boolean wasAnswered) {
        begin(usualNanos);
        double ratio = ((double) tookNanos + NETWORK_NANOS) / ((double) usualNanos + NETWORK_NANOS);
        if (usualNanos == 0 || (!wasAnswered && ratio < slowness)) {
            return;
        }
        double weight = Math.min(WEIGHT, 2.0 / window); // or chance would keep halving a large window
        slowness = Math.min(MOST_SLOWNESS, slowness * Math.pow(ratio / slowness, weight));
        leastSlowness = Math.min(leastSlowness, slowness);
        window = slowness <= KEEPS_UP ? Math.clamp(2L * concurrent, window, window + 1) : Math.max(1, window / 2);
    }

    private void begin(long usualNanos) {
        if (!knowsUsual && usualNanos > 0) {
            knowsUsual = true;
            slowness = Math.min(FIRST_SLOWNESS, 1 + FIRST_DELAY_NANOS / (double) usualNanos);
            window = Math.clamp(usualNanos / FIRST_PACE_NANOS, 1, Integer.MAX_VALUE / 2);
        }
    }

    /** Whether it is offered a call that has drawn this lot, from 0 to 1. */
    public synchronized boolean takes(double lot, int concurrent, long usualNanos) {
        begin(usualNanos);
        return concurrent < window && lot * slowness < KEEPS_UP;
    }

    /**
     * Whether it gets a call that an equally busy replica was drawn for. The JIT compiler works only as calls come, so it must get
     * most of them before it takes over all. At a small share the compiler is idle long before its work is done.
     */
    public synchronized boolean winsTie(double lot) {
        return slowness <= NEARLY_WARM && lot < TIES_WON;
    }

    /** The share of the keys never falls, so each key moves to the replica once, and has its old cache until then. */
    public synchronized boolean takesKey(double lot) {
        return lot * leastSlowness < KEEPS_UP;
    }

    /** How much longer than usual a call would take beside so many cold ones. */
    public synchronized long delayNanos(long usualNanos, int concurrent) {
        return Math.round((slowness - 1) * (double) usualNanos * concurrent);
    }

    /** Notes that a call has found the warm replicas full, and returns for how long that has kept happening. */
    public synchronized long neededForNanos(long usualNanos, long nowNanos) {
        if (!wasNeeded || nowNanos - neededUntilNanos > 0) {
            wasNeeded = true;
            neededSinceNanos = nowNanos;
        }
        neededUntilNanos = nowNanos + ASKS_AGAIN_NANOS + Math.round(slowness * (double) usualNanos);
        return nowNanos - neededSinceNanos;
    }
}
