package io.swell.shared.measure;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recent pauses of the garbage collector, and what they have cost a request. Thread-safe.
 *
 * <p>A request that is sent during a pause waits in its socket, where nothing records its arrival. Such requests come in as a burst after
 * the pause. Their arrivals are taken to be spread evenly over it, which is wrong for each of them and right for their share.
 */
public final class Pauses {

    /** Between two calls of {@link #tick} during a burst. */
    public static final long BURST_TICK_NANOS = 10_000_000;

    /** A burst ends after so many ticks at the usual rate. Ticks leave out the time in which a CPU limit holds the JVM. */
    private static final int CALM_TICKS = 3;

    private static final double RATE_SECONDS = 5;
    private static final int REMEMBERED = 256;

    /** A pause has held a request up if pauses fill this share of its time from then on. Otherwise it was waiting anyway. */
    private static final double DENSE = 1.0 / 3;

    /** The multiples of the golden ratio fill the unit interval evenly, however many are taken. */
    private static final double GOLDEN = 0.618_033_988_749_895;

    private record Pause(long fromNanos, long toNanos) {
        long nanos() {
            return toNanos - fromNanos;
        }
    }

    private final LongAdder arrivals = new LongAdder();
    private final AtomicLong spread = new AtomicLong();

    /** Newest first. */
    private volatile Pause[] recent = {};

    /** The pause whose requests are still coming in. */
    private volatile @Nullable Pause burst;

    private long arrivalsBefore;
    private double arrivalsPerSecond;
    private int calmTicks;

    /** A pause has just ended. */
    public synchronized void add(long fromNanos, long toNanos) {
        Pause pause = new Pause(fromNanos, toNanos);
        recent = Stream.concat(Stream.of(pause), Stream.of(recent))
                .limit(REMEMBERED)
                .toArray(Pause[]::new);
        Pause earlier = burst;
        burst = earlier != null && earlier.nanos() > 2 * pause.nanos() ? earlier : pause;
        calmTicks = -1; // the present tick has passed in the pause
    }

    /**
     * Follows the rate of arrivals, and returns whether a burst goes on.
     *
     * @param seconds since the previous tick
     */
    public synchronized boolean tick(double seconds) {
        long arrived = arrivals.sum() - arrivalsBefore;
        arrivalsBefore += arrived;
        boolean isCalm = arrived <= 2 * arrivalsPerSecond * BURST_TICK_NANOS / 1e9;
        calmTicks = isCalm ? Math.min(CALM_TICKS, calmTicks + 1) : 0;
        arrivalsPerSecond = arrivalsPerSecond * Math.exp(-seconds / RATE_SECONDS) + arrived / RATE_SECONDS;
        if (calmTicks == CALM_TICKS) {
            burst = null;
        }
        return burst != null;
    }

    /** All requests that have come in. */
    public long arrivals() {
        return arrivals.sum();
    }

    /** A request comes in. Returns the longest that a pause can have kept it out. */
    public long longestWaitOfArrival(long nowNanos) {
        arrivals.increment();
        Pause pause = burst;
        return pause == null ? 0 : Math.max(0, nowNanos - pause.fromNanos());
    }

    /** A request comes in. Returns an estimate of how long a pause has kept it out. */
    public long likelyWaitOfArrival(long nowNanos) {
        long longest = longestWaitOfArrival(nowNanos);
        return longest == 0 ? 0 : (long) ((double) longest * (((double) spread.incrementAndGet() * GOLDEN) % 1));
    }

    /** The longest pause that has ended after this time; 0 without one. */
    public long longestSince(long nanos) {
        return Stream.of(recent)
                .takeWhile(pause -> pause.toNanos() - nanos > 0)
                .mapToLong(Pause::nanos)
                .max()
                .orElse(0);
    }

    /** How long pauses have held up a request that ran during this time. */
    public long waitBetween(long fromNanos, long toNanos) {
        long paused = 0;
        long waited = 0;
        for (Pause pause : recent) {
            if (pause.toNanos() - fromNanos <= 0) {
                break;
            }
            long since = Math.min(toNanos - fromNanos, toNanos - pause.fromNanos());
            paused += Math.max(0, since - Math.max(0, toNanos - pause.toNanos()));
            waited = (double) paused >= DENSE * (double) since ? paused : waited;
        }
        return waited;
    }
}
