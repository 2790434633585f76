package io.swell.handle.choice;

import io.swell.handle.queue.Attempt;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.statistics.ResponseTimes;

/**
 * Detects an overload in which calls wait so long that they time out at their replicas. In order of arrival, an overload would then
 * last for ever: each slot goes to a call whose caller leaves before the answer, and tries again.
 *
 * <p>The only evidence is a call that waited, began with less time than answers take, and timed out. A long queue is none. So
 * nothing changes for a load that is answered in time. Shared by the handles of a process; thread-safe.
 *
 * <p>Serving the newest call first, or refusing by an estimate, would fail calls of bursts and of pools of clients,
 * which have long queues and lose nothing. The price of waiting for evidence is one round of wasted slots. {@code
 * HealthyLoadsPropertyTest} compares the handles with a plain queue.
 */
public final class Overload {

    /** The evidence lasts for this many response times after the last lost call, and a second. */
    private static final int LASTS_FOR = 10;

    private static final long SECOND = 1_000_000_000;

    private final ResponseTimes times;
    private volatile long neededNanos;
    private volatile long untilNanos;

    Overload(ResponseTimes times) {
        this.times = times;
    }

    /** How much time a call must have left to be worth a slot for which others wait; 0 without overload. */
    public long neededNanos(long nowNanos) {
        long needed = neededNanos;
        if (needed == 0 || nowNanos - untilNanos >= 0) {
            return 0;
        }
        long slow = times.slowNanos();
        return slow == 0 ? needed : Math.min(needed, slow);
    }

    /** An attempt has timed out at its replica. */
    synchronized void timedOut(Attempt attempt, long nowNanos) {
        long waited = attempt.call().ageNanos(attempt.sentNanos());
        long had = attempt.call().remainingNanos(attempt.sentNanos());
        if (waited == 0) {
            return;
        }
        times.doubtUnlessAnsweredSince(attempt.call().arrivedNanos());
        long slow = times.slowNanos();
        if (slow == 0 || had < slow) {
            // Twice what was too little, but less than the timeout, so that new calls are never short of time.
            neededNanos = Math.max(neededNanos(nowNanos), had + Math.min(had, waited / 2));
            untilNanos = nowNanos + SECOND;
            goesOn(nowNanos);
        }
    }

    /** A deferred call has timed out: no slot was left for it. */
    public synchronized void goesOn(long nowNanos) {
        long needed = neededNanos(nowNanos);
        if (needed > 0) {
            untilNanos = nowNanos + SECOND + LASTS_FOR * Math.min(needed, Nanos.LONGEST / LASTS_FOR);
        }
    }

    void forget() {
        neededNanos = 0;
    }
}
