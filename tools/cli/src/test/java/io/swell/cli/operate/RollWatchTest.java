package io.swell.cli.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.cli.operate.NodeWait.Progress;
import io.swell.cli.operate.NodeWait.Stage;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolSettings;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import io.swell.testsupport.RecordBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollWatchTest {

    private static final NodeStatus OLD = new NodeStatus("old", "10.0.0.1:25520", "open", 1, 1, "", "outdated");
    private static final NodeStatus LOST = new NodeStatus("old", "10.0.0.1:25520", "unreachable", 1, 1, "");
    private static final NodeStatus LEAVING = new NodeStatus("old", "10.0.0.1:25520", "ending", 0, 0, "");
    private static final NodeStatus NEW = new NodeStatus("new", "10.0.0.2:25520", "open", 1, 1, "");

    private static final DeploymentView RUNS = deployment("quotes", DeploymentView.HEALTHY, 1, 2);
    private static final DeploymentView STARTS = deployment("quotes", DeploymentView.HEALTHY, 0, 2);
    private static final DeploymentView FAILS = deployment("quotes", DeploymentView.UNHEALTHY, 0, 2);
    private static final DeploymentView NEVER_RAN = deployment("broken", DeploymentView.UNHEALTHY, 0, 1);

    private final RollWatch watch = new RollWatch();

    @BeforeEach
    void roll() {
        Progress progress =
                watch.judge(pool(Optional.of(new RollStatus(1, 1, false, "")), OLD), List.of(RUNS, NEVER_RAN));
        assertThat(progress.stage()).isEqualTo(Stage.GOES_ON);
    }

    @Test
    void anOrderlyRollSucceedsAtOnceWhateverElseGoesOn() {
        DeploymentView scaledToZero = deployment("quotes", DeploymentView.HEALTHY, 0, 0);
        DeploymentView degraded = deployment("quotes", "degraded", 1, 2);
        DeploymentView added = deployment("added", DeploymentView.HEALTHY, 0, 1);
        for (DeploymentView each : List.of(RUNS, scaledToZero, degraded, added, NEVER_RAN)) {
            assertThat(afterRoll(each, NEW, LEAVING))
                    .isEqualTo(new Progress(Stage.DONE, "pool general has no node left to replace"));
        }
    }

    @Test
    void waitsForTheReplicasOfALostNodeToBeReplaced() {
        assertThat(afterRoll(RUNS, LOST, NEW).stage()).isEqualTo(Stage.GOES_ON);
        assertThat(afterRoll(STARTS, NEW).stage()).isEqualTo(Stage.GOES_ON);
        assertThat(afterRoll(RUNS, NEW).stage()).isEqualTo(Stage.DONE);
    }

    @Test
    void failsIfTheyDoNotStartOnTheNewNodes() {
        assertThat(afterRoll(FAILS, NEW))
                .isEqualTo(new Progress(
                        Stage.FAILED,
                        "pool general has no node left to replace, but quotes: 0 of 2 replicas run, unhealthy"));
    }

    private Progress afterRoll(DeploymentView deployment, NodeStatus... nodes) {
        return watch.judge(pool(Optional.empty(), nodes), List.of(deployment));
    }

    private static PoolStatus pool(Optional<RollStatus> roll, NodeStatus... nodes) {
        return RecordBuilder.of(PoolStatus.class)
                .with("name", "general")
                .with("nodes", List.of(nodes))
                .with(
                        "settings",
                        Optional.of(RecordBuilder.of(PoolSettings.class).build()))
                .with("roll", roll)
                .build();
    }

    private static DeploymentView deployment(String name, String health, int running, int target) {
        return RecordBuilder.of(DeploymentView.class)
                .with("name", name)
                .with("health", health)
                .with("target", target)
                .with("observed", new Observed(running, 0, 0, 0, 0))
                .build();
    }
}
