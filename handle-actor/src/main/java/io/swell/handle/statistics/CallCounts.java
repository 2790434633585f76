package io.swell.handle.statistics;

import java.util.concurrent.atomic.LongAdder;

/** Counts how the calls to a group of replicas have ended. All handles of the process count in it, on several threads. */
public final class CallCounts {

    private final LongAdder ended = new LongAdder();
    private final LongAdder failed = new LongAdder();

    public void count(boolean hasFailed, int calls) {
        ended.add(calls);
        if (hasFailed) {
            failed.add(calls);
        }
    }

    /** A stream has failed. It was counted when it began, since it may outlast the counting. */
    public void failedLater() {
        failed.increment();
    }

    public long ended() {
        return ended.sum();
    }

    public long failed() {
        return failed.sum();
    }
}
