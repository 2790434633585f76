package io.swell.controller.status;

import static io.swell.controller.throughput.MeasuredText.number;

import io.swell.controller.bottleneck.ProcessorUse;
import io.swell.controller.cure.Diagnosis;
import io.swell.controller.slots.NewNodes;
import io.swell.controller.slots.ServerNodes;
import io.swell.controller.slots.Slowdown;
import io.swell.controller.throughput.Window;
import io.swell.shared.input.DurationText;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ClusterStatus.ReplicaSizing;
import java.time.Duration;
import java.util.Optional;

/** Tells operators what fills the nodes of a server. */
final class ServerText {

    private static final String UNKNOWN_SIZE =
            "; its size is unknown, so it may be full sooner: give its container a CPU limit or a request of 100m or more, or set swell.replica-host.resources.cpu";

    private ServerText() {}

    static ReplicaSizing of(ServerNodes server, ProcessorUse use, Optional<Diagnosis> present) {
        ServerNodes.Summary nodes = server.summary();
        String limit = use.isLimitedByHeap()
                ? Part.HEAP.words() + ": the garbage collector stops it for " + Math.round(100 * use.paused())
                        + " % of the time"
                : present.map(Diagnosis::cause)
                        .filter(Part.DATABASE::equals)
                        .orElse(nodes.limit())
                        .words();
        String reason = "a node is full at about "
                + number(nodes.capacity()) + " running requests, limited by "
                + limit + (server.isSizeUnknown() ? UNKNOWN_SIZE : "");
        return new ReplicaSizing(
                server.present(),
                nodes.cpu(),
                nodes.capacity() == 0 || nodes.stalledCalls() > 0 ? "" : reason,
                present.map(Diagnosis::sentence).orElseGet(() -> slowStart(server)));
    }

    /** Empty unless even the mean wait misses the goal. */
    static String longWait(Part cause, Window recent, Duration goal) {
        double seconds = recent.perRequest(recent.waitedSeconds());
        return seconds > goal.toNanos() / 1e9
                ? "requests wait " + number(seconds) + " s on average for " + cause.awaited() + ", and slo.wait is "
                        + DurationText.of(goal)
                : "";
    }

    /** A {@link BottleneckText} for a server, which has neither handler nor slots. */
    static String inNodes(String diagnosis) {
        return diagnosis
                .replace(Slowdown.CPU.advice(), "more nodes help")
                .replace("replicas", "nodes")
                .replace("the handler", "the application");
    }

    private static String slowStart(ServerNodes server) {
        return server.needsSlowStart()
                ? "most late requests were at nodes in their first " + NewNodes.NEW_MINUTES
                        + " min, whose code is cold: turn on slow start at the load balancer"
                : "";
    }
}
