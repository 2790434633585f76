package io.swell.simulator.swell;

import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.simulator.SteeredPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Simulates a program that sends requests to one deployment, runs its replicas too, and gets further nodes from a pool. The controller
 * must find out how long their start takes. Times are in seconds.
 */
public final class PoolSimulation {

    /** A node of the pool. {@code ended} is infinite if it still ran when the simulation was over. */
    public record Node(String id, double ordered, double joined, double ended) {}

    /** What a node does. {@code cpu} is the share in use of what requests can get, from 0 to 1. */
    public record NodeUse(String id, int replicas, int requests, double cpu) {}

    /** One second, with the nodes that have joined and stay. */
    public record Moment(long second, int waiting, List<NodeUse> nodes, DeploymentStatus status) {}

    /** When each request has ended, and the nodes that were ordered. */
    public record Result(List<Double> ends, List<Node> nodes) {}

    private static final double REPORT_PHASE = 0.3;

    private final ClusterSimulation.Load load;
    private final ClusterSimulation cluster;
    private final SteeredPool requests;
    private final double startSeconds;
    private final Set<PlayedNode> ordered = new LinkedHashSet<>();

    /**
     * Prepares it.
     *
     * @param cpu of the program's node
     * @param nodeStart from the order of a node until it has joined
     */
    public PoolSimulation(SwellSettings settings, ClusterSimulation.Load load, double cpu, Duration nodeStart) {
        this.load = load;
        this.startSeconds = nodeStart.toNanos() / 1e9;
        this.cluster = new ClusterSimulation(settings, List.of(load), REPORT_PHASE, true, platform -> {
            PlayedNode first = new PlayedNode(
                    new ResourceAmounts(Map.of("cpu", cpu)),
                    settings.replicaHost().maxWarmUp(),
                    platform.agenda);
            platform.nodes.put(first.process, first);
            platform.nodeStart = Optional.of(nodeStart);
        });
        this.requests = cluster.requestsOf(load.deployment().id());
    }

    /** The processors that requests get on a simulated node with so many. */
    public static double usableCpu(double cpu) {
        return PlayedProcessors.forRequests(cpu);
    }

    /** Runs it, once. The watcher is told of each second of the load. */
    public Result run(Consumer<Moment> watcher) {
        cluster.eachSecond(second -> {
            cluster.platform.nodes.values().stream()
                    .filter(node -> !node.pool.isEmpty())
                    .forEach(ordered::add);
            watcher.accept(moment(second));
        });
        List<Double> ends = new ArrayList<>();
        cluster.play(
                share -> {},
                () -> IntStream.range(0, load.trace().size())
                        .mapToObj(requests.state()::end)
                        .forEach(ends::add));
        return new Result(ends, ordered.stream().map(this::lifeOf).toList());
    }

    private Moment moment(long second) {
        return new Moment(
                second,
                requests.queued(),
                cluster.platform.nodes.values().stream()
                        .filter(node -> node.joinsMicros <= second * 1_000_000 && !node.isEnding())
                        .map(PlayedNode::use)
                        .toList(),
                cluster.controller.deploymentStatuses().getFirst());
    }

    private Node lifeOf(PlayedNode node) {
        double joined = Math.max(0, node.joinsMicros / 1e6);
        return new Node(
                node.id,
                Math.max(0, joined - startSeconds),
                joined,
                node.isEnding() ? node.endsMicros / 1e6 : Double.POSITIVE_INFINITY);
    }
}
