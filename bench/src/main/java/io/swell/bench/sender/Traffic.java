package io.swell.bench.sender;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Counts what all emulated processes and hosts of this JVM have sent and received, and records the age of their
 * reports. Safe to use from any thread.
 */
final class Traffic {

    final LongAdder messages = new LongAdder();
    final LongAdder entries = new LongAdder();
    final LongAdder acknowledged = new LongAdder();
    final LongAdder snapshotsAsked = new LongAdder();

    /** Those of the messages that went to the sink. */
    final LongAdder toSink = new LongAdder();

    /** Reports that were due while the one before was in flight. */
    final LongAdder coalesced = new LongAdder();

    /** Reports that were not acknowledged in time. */
    final LongAdder lost = new LongAdder();

    final LongAdder routingUpdates = new LongAdder();

    /** Orders to start a replica. */
    final LongAdder orders = new LongAdder();

    /** Hosts of which the controller has acknowledged a report. */
    final LongAdder hostsKnown = new LongAdder();

    /**
     * Time from reading the meters to the arrival of the acknowledgement. It is never less than the age at which the
     * controller adds the report to its totals.
     */
    final Recorder ageNanos = new Recorder(3);

    /** Returns the counts so far, and the ages since the last call. */
    Map<String, Object> take() {
        Map<String, Object> taken = new HashMap<>();
        taken.put("messages", messages.sum());
        taken.put("toSink", toSink.sum());
        taken.put("entries", entries.sum());
        taken.put("acknowledged", acknowledged.sum());
        taken.put("snapshotsAsked", snapshotsAsked.sum());
        taken.put("coalesced", coalesced.sum());
        taken.put("lost", lost.sum());
        taken.put("routingUpdates", routingUpdates.sum());
        taken.put("orders", orders.sum());
        taken.put("hostsKnown", hostsKnown.sum());
        Histogram ages = ageNanos.getIntervalHistogram();
        taken.put("ageMillisP50", ages.getValueAtPercentile(50) / 1e6);
        taken.put("ageMillisP99", ages.getValueAtPercentile(99) / 1e6);
        taken.put("ageMillisMax", ages.getMaxValue() / 1e6);
        return taken;
    }
}
