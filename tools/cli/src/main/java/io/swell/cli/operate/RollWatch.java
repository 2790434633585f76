package io.swell.cli.operate;

import io.swell.cli.operate.NodeWait.Progress;
import io.swell.cli.operate.NodeWait.Stage;
import io.swell.node.management.view.DeploymentView;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells from successive statuses whether a roll has succeeded. A roll also ends when its old nodes crash, so it has succeeded only if
 * the deployments that ran during it still run afterwards.
 */
final class RollWatch {

    /** A value of {@link NodeStatus#retiring}. */
    private static final String OUTDATED = "outdated";

    private final Set<String> oldNodes = new HashSet<>();
    private final Set<String> ranBefore = new HashSet<>();

    Progress judge(PoolStatus pool, List<DeploymentView> deployments) {
        RollStatus roll = pool.roll().orElse(null);
        if (roll == null) {
            return afterRoll(pool, deployments);
        }
        pool.nodes().stream().filter(node -> node.retiring().equals(OUTDATED)).forEach(node -> oldNodes.add(node.id()));
        deployments.stream().filter(each -> each.observed().running() > 0).forEach(each -> ranBefore.add(each.name()));
        return new Progress(roll.stopped() ? Stage.FAILED : Stage.GOES_ON, PoolText.roll(pool.name(), roll));
    }

    private Progress afterRoll(PoolStatus pool, List<DeploymentView> deployments) {
        String ended = "pool " + pool.name() + " has no node left to replace";
        // The replicas of a lost node count as running until the cluster has removed it.
        for (NodeStatus node : pool.nodes()) {
            if (oldNodes.contains(node.id()) && node.replicas() > 0) {
                return new Progress(Stage.GOES_ON, ended + ", but node " + node.id() + " was lost with its replicas");
            }
        }
        Progress progress = new Progress(Stage.DONE, ended);
        for (DeploymentView each : deployments) {
            if (ranBefore.contains(each.name()) && each.observed().running() == 0 && each.target() > 0) {
                String text = ended + ", but " + ApplyText.progress(each);
                if (each.health().equals(DeploymentView.UNHEALTHY)) {
                    return new Progress(Stage.FAILED, text);
                }
                progress = new Progress(Stage.GOES_ON, text);
            }
        }
        return progress;
    }
}
