package io.swell.shared.protocol.runs;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.List;

/**
 * What has become of a run of messages at its replica.
 *
 * @param heldNanos from its arrival to this answer. The rest of its time was the round trip
 * @param taken so many messages from its front have ended. The actor has not got the others, and never will
 * @param failures among the taken ones, in order
 */
public record RunReceipt(ReplicaPace pace, long heldNanos, int taken, List<FailedMessage> failures) {

    /** The message at this index has failed, with the error of a {@code RequestFailed}. */
    public record FailedMessage(int index, String errorType, String error) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public FailedMessage {}
    }

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public RunReceipt {}
}
