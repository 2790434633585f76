package io.swell.controller.status;

import static io.swell.controller.load.throughput.MeasuredText.number;

import io.swell.controller.load.slots.NewNodes;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.shared.load.Part;

/** Tells operators what fills the nodes of a server. */
final class ServerText {

    private static final String UNKNOWN_SIZE =
            "; its size is unknown, so it may be full sooner: give its container a CPU limit or a request of 100m or more, or set swell.replica-host.resources.cpu";

    private ServerText() {}

    /** Empty while that is not known. */
    static String reason(Diagnosis diagnosis, Symptoms.NodeSize size) {
        String limit = switch (diagnosis.cause()) {
            case HEAP ->
                Part.HEAP.words() + ": the garbage collector stops it for "
                        + Math.round(100 * diagnosis.evidence().hosts().paused()) + " % of the time";
            case DATABASE -> Part.DATABASE.words();
            default -> size.limit().words();
        };
        return size.requests() == 0
                ? ""
                : "a node is full at about " + number(size.requests()) + " running requests, limited by " + limit
                        + (size.isCpuUnknown() ? UNKNOWN_SIZE : "");
    }

    static String slowStart(Symptoms.NodeSize size) {
        return size.needsSlowStart()
                ? "most late requests were at nodes in their first " + NewNodes.NEW_MINUTES
                        + " min, whose code is cold: turn on slow start at the load balancer"
                : "";
    }
}
