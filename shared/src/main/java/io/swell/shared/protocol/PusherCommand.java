package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.Optional;

/** Everything a {@code MetricsPusherActor} accepts. */
public sealed interface PusherCommand {

    /**
     * Acknowledges a report.
     *
     * @param nextInterval time until the next report
     * @param takesNewNumbers whether snapshots may have new numbers for deployments; false from older controllers
     * @param takesReadings whether reports may contain {@link Readings}; false from a controller of version 0.6
     */
    record ReportAcknowledged(
            Term term,
            long sequence,
            Duration nextInterval,
            boolean takesNewNumbers,
            boolean takesReadings,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<BacklogChanges> backlogs)
            implements PusherCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public ReportAcknowledged {}

        /** Without changes to backlogs. */
        public ReportAcknowledged(Term term, long sequence, Duration nextInterval, boolean takesNewNumbers) {
            this(term, sequence, nextInterval, takesNewNumbers, true, Optional.empty());
        }
    }

    /** The controller does not have the report's base: requests a snapshot. */
    record SnapshotNeeded(Term term, long sequence, Duration nextInterval) implements PusherCommand, WireMessage {}

    /** Messages of handles and of the pusher itself. They never leave the JVM. */
    non-sealed interface Local extends PusherCommand {}
}
