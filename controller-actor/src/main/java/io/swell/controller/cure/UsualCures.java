package io.swell.controller.cure;

import static io.swell.controller.throughput.MeasuredText.nodes;
import static io.swell.controller.throughput.MeasuredText.percent;

import io.swell.controller.cure.Diagnosis.Relief;
import io.swell.controller.slots.ServerNodes;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.Part;
import java.util.Map;
import java.util.Optional;

/** The cure of each cause, where no measurement of a pool or heap gives a value. */
final class UsualCures {

    private UsualCures() {}

    /** What is wrong around a server's nodes, so that more of them do not help. */
    static Optional<Diagnosis> aroundNodes(ServerNodes.Summary nodes, int count) {
        if (nodes.overloaded().isPresent()) {
            return Optional.of(new Diagnosis(
                    Part.BALANCER,
                    Relief.UNLIKELY,
                    Map.of(),
                    count,
                    "requests queue at " + nodes.overloaded().get().address() + " while " + nodes(nodes.idle())
                            + (nodes.idle() == 1 ? " is" : " are")
                            + " mostly idle, so more nodes do not help: set the load balancer to least connections or least requests,"
                            + " and check that it has all nodes and no sticky sessions. Together, the " + nodes(count)
                            + " are only " + percent(nodes.busy() / count) + " full"));
        }
        return nodes.lacksConnections()
                ? Optional.of(
                        Diagnosis.of(
                                Part.CONNECTIONS,
                                Relief.UNLIKELY,
                                "requests wait because a connection pool cannot open connections, so more nodes do not help: check the database and its limit of connections"))
                : Optional.empty();
    }

    /** More replicas have failed to raise the throughput. */
    static Diagnosis behindHandler(DeploymentConfig config) {
        return Diagnosis.of(
                Part.UNKNOWN,
                Relief.UNLIKELY,
                "widen the limit that all nodes share, such as a database or a lock"
                        + (config.isServer()
                                ? ""
                                : ", or set autoscaling.stop-at-bottleneck = true to save the replicas"));
    }

    static Diagnosis of(Part cause, String addNodes) {
        return switch (cause) {
            case ACTOR -> Diagnosis.of(cause, Relief.LIKELY, "if it lasts, raise max-replicas, or " + addNodes);
            case CPU -> Diagnosis.of(cause, Relief.LIKELY, addNodes + ", or give each node more CPU");
            case LIMIT ->
                Diagnosis.of(
                        cause,
                        Relief.LIKELY,
                        "if it lasts, raise max-ongoing-requests or a listener's concurrency, or " + addNodes);
            case QUEUE ->
                Diagnosis.of(
                        cause,
                        Relief.LIKELY,
                        "look for code that blocks an event loop and for other processes on the machine, or "
                                + addNodes);
            case THREADS, EXECUTOR, CONNECTIONS ->
                Diagnosis.of(
                        cause,
                        Relief.UNPROVEN,
                        "if it lasts, check in a thread dump what keeps " + cause.words()
                                + " busy; if nothing is slow there, " + addNodes);
            case HEAP ->
                Diagnosis.of(
                        cause,
                        Relief.UNLIKELY,
                        "give its JVMs a larger heap, or take a heap dump to see what fills it");
            case DATABASE, BALANCER, UNKNOWN ->
                Diagnosis.of(
                        cause,
                        Relief.UNPROVEN,
                        "look for a lock, a slow query or a slow partner in a trace or a thread dump");
        };
    }
}
