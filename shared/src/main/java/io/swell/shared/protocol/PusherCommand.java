package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.swell.shared.annotation.InternalApi;
import java.time.Duration;
import java.util.Optional;

/** Everything a {@code MetricsPusherActor} accepts. */
@InternalApi
public sealed interface PusherCommand {

    /**
     * Acknowledges a report.
     *
     * @param nextInterval time until the next report
     * @param takesNewNumbers always true; part of the message that nodes of 0.11 read
     * @param takesReadings likewise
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

        public ReportAcknowledged(Term term, long sequence, Duration nextInterval, Optional<BacklogChanges> backlogs) {
            this(term, sequence, nextInterval, true, true, backlogs);
        }

        /** Without changes to backlogs. */
        public ReportAcknowledged(Term term, long sequence, Duration nextInterval) {
            this(term, sequence, nextInterval, Optional.empty());
        }
    }

    /** The controller does not have the report's base: requests a snapshot. */
    record SnapshotNeeded(Term term, long sequence, Duration nextInterval) implements PusherCommand, WireMessage {}

    /** Messages of handles and of the pusher itself. They never leave the JVM. */
    non-sealed interface Local extends PusherCommand {}
}
