package io.swell.shared.load;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.id.DeploymentId;

/**
 * The kinds of error that the callers in one process have got. Load reports only count them.
 *
 * @param faults exceptions, lost replicas and the like
 * @param timeouts in the queue or at a replica
 * @param deliberate failures that the application has chosen: error replies with a text, and cancelled calls
 * @param expected exceptions that a service gives as its answer, and that load reports count as completed
 */
public record ErrorCounts(DeploymentId deployment, long faults, long timeouts, long deliberate, long expected) {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public ErrorCounts {}

    public ErrorCounts plus(ErrorCounts more) {
        return new ErrorCounts(
                deployment,
                faults + more.faults,
                timeouts + more.timeouts,
                deliberate + more.deliberate,
                expected + more.expected);
    }
}
