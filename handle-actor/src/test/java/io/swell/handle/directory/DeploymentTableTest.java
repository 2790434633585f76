package io.swell.handle.directory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.DirectoryCommand.TryReplicas;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.Term;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeploymentTableTest {

    private static final DeploymentId DEPLOYMENT = new DeploymentId("echo");

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<HandleCommand> handle = kit.createTestProbe();
    private final ReplicaAddress one = address("one");
    private final ReplicaAddress two = address("two");
    private final DeploymentTable table = new DeploymentTable(() -> "");

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void routesAgainToAReplicaThatIsListedAgain() {
        table.subscribe(handle.getRef());
        complete(one, two);
        complete(one); // the next controller has no report from the host of replica two yet
        assertThat(routable()).containsExactly(one.replica());

        table.apply(routes(false, List.of(two), List.of()), false);

        assertThat(routable()).containsExactlyInAnyOrder(one.replica(), two.replica());
    }

    @Test
    void neverRoutesToAReplicaThatHasEndedEvenIfItIsListedAgain() {
        table.subscribe(handle.getRef());
        complete(one, two);
        table.end(two.replica());

        complete(one, two);

        assertThat(routable()).containsExactly(one.replica());
    }

    @Test
    void aCanaryReplicaIsKeptApartUntilItIsListed() {
        table.subscribe(handle.getRef());
        complete(one);
        assertThat(table.tryReplicas(trial(two), 0)).hasSize(1);
        RunningReplicas running = latest();
        assertThat(running.replicas()).extracting(ReplicaLoad::replica).containsExactly(one.replica());
        assertThat(requireNonNull(running.tried()).replicas())
                .extracting(ReplicaLoad::replica)
                .containsExactly(two.replica());

        complete(one, two); // the trial has passed

        assertThat(latest().tried()).isNull();
        assertThat(routable()).containsExactlyInAnyOrder(one.replica(), two.replica());
    }

    @Test
    void afterAFailedTrialTheCanaryReplicaGetsNoCalls() {
        table.subscribe(handle.getRef());
        complete(one);
        table.tryReplicas(trial(two), 0);
        table.tryReplicas(trial(), 0);

        assertThat(latest().tried()).isNull();
        assertThat(routable()).containsExactly(one.replica());
    }

    @Test
    void aCanaryTrialContinuesAfterATimeWithoutAController() {
        table.subscribe(handle.getRef());
        complete(one);
        table.tryReplicas(trial(two), 0);
        table.endTrial();

        table.tryReplicas(trial(two), 0);

        assertThat(requireNonNull(latest().tried()).replicas())
                .extracting(ReplicaLoad::replica)
                .containsExactly(two.replica());
    }

    @Test
    void handlesLearnWhichReplicasGetNoMoreRequests() {
        table.subscribe(handle.getRef());
        complete(one, two);
        List<ReplicaLoad> before = latest().replicas();
        complete(one);
        latest();

        assertThat(before)
                .filteredOn(ReplicaLoad::isListed)
                .extracting(ReplicaLoad::replica)
                .containsExactly(one.replica());
    }

    private TryReplicas trial(ReplicaAddress... replicas) {
        return new TryReplicas(new Term(1, 1), DEPLOYMENT, 3, 0.1, List.of(replicas));
    }

    private RunningReplicas latest() {
        table.publish();
        return handle.expectMessageClass(RoutesChanged.class).routes().replicas();
    }

    private void complete(ReplicaAddress... replicas) {
        table.apply(routes(true, List.of(replicas), List.of()), true);
    }

    private List<ReplicaId> routable() {
        return latest().replicas().stream().map(ReplicaLoad::replica).toList();
    }

    private static DeploymentRoutes routes(boolean complete, List<ReplicaAddress> added, List<ReplicaId> removed) {
        RoutingLimits limits = new RoutingLimits(1, -1, Optional.empty());
        return new DeploymentRoutes(DEPLOYMENT, Availability.DEPLOYED, "", limits, complete, added, removed);
    }

    private ReplicaAddress address(String suffix) {
        TestProbe<ReplicaCommand> replica = kit.createTestProbe();
        return new ReplicaAddress(new ReplicaId(DEPLOYMENT, suffix), replica.getRef(), false);
    }
}
