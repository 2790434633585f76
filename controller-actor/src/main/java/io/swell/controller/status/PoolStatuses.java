package io.swell.controller.status;

import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.NodePlanner;
import io.swell.controller.nodes.ServerAdvice;
import io.swell.controller.nodes.machines.RetireReason;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolSettings;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the status of the pools from the planner's latest plan and the operators' changes, rolls and drains. */
record PoolStatuses(NodePlanner planner, AppliedPools applied, ServerAdvice servers) {

    /** Empty before the first plan. */
    Optional<NodesStatus> all() {
        return planner.status()
                .map(plan -> new NodesStatus(
                        plan.pools().stream().map(this::of).toList(), measured(plan.outside()), plan.troubles()));
    }

    /** A server reserves no share of its node, so the node is as used as it is full. */
    private List<NodeStatus> measured(List<NodeStatus> nodes) {
        Map<String, Double> full = servers.utilizations();
        return nodes.stream()
                .map(node -> new NodeStatus(
                        node.id(),
                        node.address(),
                        node.state(),
                        node.replicas(),
                        Math.max(node.used(), full.getOrDefault(node.address(), 0.0)),
                        node.why()))
                .toList();
    }

    private PoolStatus of(PoolStatus planned) {
        String pool = planned.name();
        return planned.with(
                measured(planned.nodes()).stream()
                        .map(node -> node.retiringFor(planner.reasonOf(pool, node.id())
                                .map(RetireReason::code)
                                .orElse("")))
                        .toList(),
                new PoolSettings(applied.config(pool).version(), applied.revision(pool)),
                planner.rollOf(pool)
                        .map(roll -> new RollStatus(roll.nodes(), roll.left(), roll.isStopped(), roll.why())));
    }
}
