package io.swell.node.faults;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An event that a {@link FaultNode} prints on standard output, one JSON object per line. Times are wall time in
 * milliseconds.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Line.Pulse.class, name = "pulse"),
    @JsonSubTypes.Type(value = Line.Failed.class, name = "failed"),
    @JsonSubTypes.Type(value = Line.ReplicaStarted.class, name = "replica-started"),
    @JsonSubTypes.Type(value = Line.ReplicaStopped.class, name = "replica-stopped"),
    @JsonSubTypes.Type(value = Line.History.class, name = "history")
})
sealed interface Line {

    JsonMapper JSON = new JsonMapper();
    String START = "{\"event\"";

    /**
     * The node's counts and the controller's status, printed several times a second.
     *
     * @param completedBy the nodes whose replicas have answered so far, with the number of answers
     * @param status the controller's status; empty if no controller answered in time
     */
    record Pulse(long at, long completed, long failed, Map<String, Long> completedBy, List<Status> status)
            implements Line {

        Optional<Status> told() {
            return status.stream().findFirst();
        }
    }

    /** A request that failed. */
    record Failed(long at, String request, String kind, String message) implements Line {}

    record ReplicaStarted(long at, String replica) implements Line {}

    record ReplicaStopped(long at, String replica) implements Line {}

    /**
     * The sums of the operation log, when its load has stopped or the process ends.
     *
     * @param unanswered requests whose caller still waits
     * @param strayAnswers answers to requests that already had one
     * @param failed by kind
     * @param completedBy by the node whose replica answered
     */
    record History(
            long invoked,
            long completed,
            long unanswered,
            long strayAnswers,
            long longestMillis,
            Map<String, Long> failed,
            Map<String, Long> completedBy)
            implements Line {}

    /** The controller's status of the deployment {@code work}. */
    record Status(
            long term,
            long holder,
            int target,
            int starting,
            int running,
            int draining,
            int ongoing,
            int queued,
            String detail,
            List<String> decisions,
            Map<String, String> processes) {}

    /** Prints the whole line in one call, so that lines of several threads do not mix. */
    default void print() {
        try {
            System.out.println(JSON.writerFor(Line.class).writeValueAsString(this));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty if the text is not an event. */
    static Optional<Line> parse(String text) {
        if (!text.startsWith(START)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.readValue(text, Line.class));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(text, e);
        }
    }
}
