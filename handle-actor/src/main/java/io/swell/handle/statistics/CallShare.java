package io.swell.handle.statistics;

/** Decides which calls of this process go to a canary: at most its share of all calls, plus one. Shared by all handles of the process. */
public final class CallShare {

    /** Most calls that these replicas can catch up on after they were full. */
    private static final double LARGEST_DEBT = 2;

    private final double share;
    private double owed;

    /**
     * @param phase initial debt from 0 to 1; it differs between processes, so that with few calls each, some of them
     *     try early
     */
    public CallShare(double share, double phase) {
        this.share = share;
        this.owed = phase;
    }

    /** Whether the next call should go to a tried replica. */
    public synchronized boolean isDue() {
        return owed + share >= 1;
    }

    /** Counts a call that was sent to a replica. */
    public synchronized void given(boolean wasTried) {
        owed = Math.min(LARGEST_DEBT, owed + share) - (wasTried ? 1 : 0);
    }
}
