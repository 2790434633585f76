package io.swell.shared.report;

import io.swell.shared.load.Patience;

/**
 * Decides when a handle reports its load immediately, so that its waiting messages get further actors. The alarm rings, and a report is sent, if the
 * last message would wait longer than {@link Patience} allows, or the first has waited for half as long. While no actor comes, as at
 * {@code max-replicas}, the pauses between these reports grow. Times are in nanoseconds; one thread only.
 */
public final class QueueAlarm {

    /** A shorter queue is over before an actor could start. */
    private static final long SHORTEST_WAIT_NANOS = 10_000_000;

    private static final long FIRST_PAUSE_NANOS = 20_000_000;
    private static final long LONGEST_PAUSE_NANOS = 5_000_000_000L;

    /** Of each pause. Open messages that grow by as much end it. */
    private static final double GROWTH = 1.5;

    /**
     * The messages of one handle, of which at least one waits there.
     *
     * @param open those that wait or are at actors
     * @param turnNanos for which one keeps an actor busy; 0 if that is not known
     * @param oldestNanos when the first waiting one arrived
     */
    public record Queue(int actors, int open, long turnNanos, long oldestNanos) {}

    private int rungForActors;
    private int rungForOpen;
    private long rungNanos;
    private long pauseNanos;
    private long dueNanos;

    /** Returns whether a report is due now. */
    public boolean rings(Queue queue, long goalNanos, long nowNanos) {
        Patience patience = new Patience(goalNanos / 1e9, 0);
        boolean isTooLong =
                queue.turnNanos() == 0 || patience.actorsFor(queue.open(), queue.turnNanos() / 1e9, 1) > queue.actors();
        long waitNanos = isTooLong ? 0 : Math.round(0.5e9 * patience.seconds(queue.actors()));
        boolean isNews = queue.actors() != rungForActors || queue.open() > GROWTH * rungForOpen;

        dueNanos = queue.oldestNanos() + Math.max(SHORTEST_WAIT_NANOS, waitNanos);
        if (rungForActors > 0) {
            dueNanos = later(dueNanos, rungNanos + (isNews ? SHORTEST_WAIT_NANOS : pauseNanos));
        }
        if (nowNanos - dueNanos < 0) {
            return false;
        }
        pauseNanos = isNews
                ? Math.max(FIRST_PAUSE_NANOS, waitNanos)
                : Math.max(waitNanos, Math.min(LONGEST_PAUSE_NANOS, Math.round(GROWTH * (double) pauseNanos)));
        rungForActors = queue.actors();
        rungForOpen = queue.open();
        rungNanos = nowNanos;
        dueNanos = nowNanos + pauseNanos;
        return true;
    }

    private static long later(long one, long other) {
        return one - other > 0 ? one : other;
    }

    /** When it rings if the queue of the last call stays as it is. */
    public long dueNanos() {
        return dueNanos;
    }

    /** No message waits. */
    public void reset() {
        rungForActors = 0;
    }
}
