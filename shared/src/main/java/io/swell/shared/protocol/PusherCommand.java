package io.swell.shared.protocol;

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
     */
    record ReportAcknowledged(
            Term term,
            long sequence,
            Duration nextInterval,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<BacklogChanges> backlogs)
            implements PusherCommand, WireMessage {}

    /** The controller does not have the report's base: requests a snapshot. */
    record SnapshotNeeded(Term term, long sequence, Duration nextInterval) implements PusherCommand, WireMessage {}

    /** Messages of handles and of the pusher itself. They never leave the JVM. */
    non-sealed interface Local extends PusherCommand {}
}
