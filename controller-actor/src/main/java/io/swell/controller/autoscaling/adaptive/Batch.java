package io.swell.controller.autoscaling.adaptive;

/**
 * Tells a batch from the lasting load. A batch is far more requests than the rate explains, which come within seconds and leave a queue. It
 * lasts until the open requests are back where they were. Its queue is sized by {@link BatchSizing}, so the forecast holds no replicas for it.
 *
 * <p>The first seconds of a step look the same. But its arrivals go on, and then count as a rate; and its queue does not shrink, which ends the
 * batch. Batches that soon follow each other count as a rate too, since their nodes would not be gone in between. Times are in seconds.
 */
final class Batch {

    /** Arrivals that go on for longer are a rate. */
    private static final double ARRIVAL_SECONDS = 2;

    /** The same if they have brought more than {@link AdaptiveSizing#MOMENT_SECONDS} of work, which takes a sender some time. */
    private static final double LARGE_ARRIVAL_SECONDS = 5;

    /** Reports with arrivals are no further apart, so a longer interval has begun without any. */
    private static final double REPORT_SECONDS = 1.5;

    /** Requests that usually come in clumps are a batch only beyond so many standard deviations. Their clumps have a long tail. */
    private static final double DEVIATIONS = 10;

    private static final double VARIANCE_SECONDS = 300;

    /** A queue must shrink to this share while each of its requests is replaced once. */
    private static final double SHRINKING = 0.9;

    /** Hosts' means show the CPU use of a batch for up to this time after its end. */
    private static final double LAG_SECONDS = 5;

    private double now;
    private int open;

    /** The requests of about the last second. */
    private double lately;

    private double variance;

    /** The open requests before the batch; negative without one. */
    private int usual = -1;

    /** Its open requests at the latest check, and how many must end until the next. */
    private int checked;

    private double toEnd;
    private double beganAt = Double.NEGATIVE_INFINITY;
    private double burstAt = Double.NEGATIVE_INFINITY;
    private double recentUntil = Double.NEGATIVE_INFINITY;

    /** The arrivals that were kept from the rate since {@link #beganAt}. */
    private double size;

    /** Those of later bursts, which have counted as a rate. */
    private double repeated;

    /** Those that may yet turn out to be a new batch, and until when. */
    private double doubtful;

    private double doubtUntil;

    private boolean isSized;

    /**
     * Takes in an interval, and returns how many of its arrivals are no rate; negative if earlier ones have turned out to be one.
     *
     * @param rate of the lasting load, per second
     * @param pause after which a burst is a new batch
     */
    double observe(Interval interval, int nowOpen, double rate, double pause) {
        now += interval.seconds();
        // The first report of a process has a queue, but no arrivals.
        double came = Math.max(interval.arrivals(), nowOpen - open + interval.ended());
        lately = came + Math.max(0, 1 - interval.seconds()) * lately;
        double excess = interval.arrivals() - rate * interval.seconds();
        boolean isBurst = exceedsChance(rate, interval.seconds()) && interval.queued() > 0;
        if (isBurst && !isOn()) {
            usual = (int) Math.max(0, Math.min(open, nowOpen - lately));
        }
        double hidden = isBurst ? hide(interval, came, Math.max(0, excess), pause) : 0;
        if (doubtful > 0 && now >= doubtUntil) {
            hidden -= doubtful;
            repeated += doubtful;
            doubtful = 0;
        }
        open = nowOpen;
        toEnd -= interval.ended();
        if (isOn() && (open <= usual || (!isBurst && toEnd <= 0 && open - usual > SHRINKING * checked))) {
            usual = -1;
            recentUntil = now + Math.min(LAG_SECONDS, now - beganAt);
        } else if (isBurst || toEnd <= 0) {
            checked = open - usual;
            toEnd = open;
        }
        return hidden;
    }

    /** Whether the requests of the last second are more than this load brings by chance. Only those within that limit count for its variance. */
    private boolean exceedsChance(double rate, double seconds) {
        double expected = rate * Math.clamp(seconds, 1, REPORT_SECONDS);
        double most = 2 * expected + 1 + DEVIATIONS * Math.sqrt(Math.max(0, variance - expected));
        double deviation = Math.min(lately, most) - expected;
        variance = variance * Math.exp(-seconds / VARIANCE_SECONDS)
                + Math.min(1, seconds) / VARIANCE_SECONDS * deviation * deviation;
        return lately > most;
    }

    /** Returns the part of a burst's excess that is no rate. One that may repeat an earlier batch waits for a second, which shows its size. */
    private double hide(Interval interval, double came, double excess, double pause) {
        boolean isLarge = interval.queued() > AdaptiveSizing.MOMENT_SECONDS * interval.ended() / interval.seconds();
        boolean isArriving = now - beganAt < (isLarge ? LARGE_ARRIVAL_SECONDS : ARRIVAL_SECONDS);
        double quiet = now - burstAt;
        burstAt = now;
        if (!isArriving && (quiet > pause || doubtful + came > 2 * size)) {
            beganAt = now;
            size = doubtful;
            doubtful = 0;
            repeated = 0;
            isArriving = true;
        }
        if (isArriving) {
            size += came;
            return excess;
        }
        doubtUntil = quiet > REPORT_SECONDS ? now + 1 : doubtUntil;
        doubtful += excess;
        return excess;
    }

    /** The requests that no rate has counted. */
    double size() {
        return size;
    }

    /** All requests that wait or run. */
    int open() {
        return open;
    }

    /** Sets whether {@link BatchSizing} answers for its queue. That knows no cure for a lock in each replica, which the forecast does. */
    void setSized(boolean is) {
        isSized = is;
    }

    boolean isOn() {
        return usual >= 0;
    }

    /** Whether it is on, or hosts still report its use. */
    boolean isRecent() {
        return isOn() || now < recentUntil;
    }

    /** Whether it is recent, has not been repeated, and is sized or may yet be. Nothing is learned from it then, and nothing kept for its like. */
    boolean isSingle() {
        return isRecent() && repeated < size / 2 && (isSized || now - beganAt < AdaptiveSizing.MOMENT_SECONDS);
    }
}
