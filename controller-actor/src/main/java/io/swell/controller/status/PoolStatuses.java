package io.swell.controller.status;

import io.swell.controller.deploy.applied.AppliedPools;
import io.swell.controller.nodes.NodePlanner;
import io.swell.controller.nodes.machines.RetireReason;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.PoolSettings;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import java.util.Optional;

/** Builds the status of the pools from the planner's latest plan and the operators' changes, rolls and drains. */
record PoolStatuses(NodePlanner planner, AppliedPools applied) {

    /** Empty before the first plan. */
    Optional<NodesStatus> all() {
        return planner.status()
                .map(plan ->
                        new NodesStatus(plan.pools().stream().map(this::of).toList(), plan.outside(), plan.troubles()));
    }

    private PoolStatus of(PoolStatus planned) {
        String pool = planned.name();
        return planned.with(
                planned.nodes().stream()
                        .map(node -> node.retiringFor(planner.reasonOf(pool, node.id())
                                .map(RetireReason::code)
                                .orElse("")))
                        .toList(),
                new PoolSettings(applied.config(pool).version(), applied.revision(pool)),
                planner.rollOf(pool)
                        .map(roll -> new RollStatus(roll.nodes(), roll.left(), roll.isStopped(), roll.why())));
    }
}
