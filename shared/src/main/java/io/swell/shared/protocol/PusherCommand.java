package io.swell.shared.protocol;

import java.time.Duration;

/** Everything a {@code MetricsPusherActor} accepts. */
public sealed interface PusherCommand {

    /**
     * Acknowledges a report.
     *
     * @param nextInterval time until the next report
     * @param takesNewNumbers whether snapshots may have new numbers for deployments; false from older controllers
     */
    record ReportAcknowledged(Term term, long sequence, Duration nextInterval, boolean takesNewNumbers)
            implements PusherCommand, WireMessage {}

    /** The controller does not have the report's base: requests a snapshot. */
    record SnapshotNeeded(Term term, long sequence, Duration nextInterval) implements PusherCommand, WireMessage {}

    /** Messages of handles and of the pusher itself. They never leave the JVM. */
    non-sealed interface Local extends PusherCommand {}
}
