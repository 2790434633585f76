package io.swell.cli.demo;

import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.Rejected;

/** Counts one driver's requests and their outcomes. Thread-safe. */
public final class DemoCounters {

    private long sent;
    private long completed;
    private long rejected;
    private long expired;
    private long failed;

    /** A request begins. To be called before it can end. */
    public synchronized void sent() {
        sent++;
    }

    public synchronized void ended(RequestOutcome outcome) {
        if (outcome instanceof Completed) {
            completed++;
        } else if (outcome instanceof Rejected) {
            rejected++;
        } else if (outcome instanceof Expired) {
            expired++;
        } else {
            failed++;
        }
    }

    /** A request ended in an unexpected way: a defect, which counts as a failure. */
    public synchronized void broke() {
        failed++;
    }

    public synchronized OutcomeCounts read() {
        return new OutcomeCounts(sent, completed, rejected, expired, failed);
    }
}
