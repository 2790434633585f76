package io.swell.controller.saved;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import io.swell.controller.ControllerFixture;
import io.swell.controller.decision.PolicyState;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A new controller continues from the state that the policy {@code adaptive} has learned. */
class LearnedMemoryTest {

    /** Part of the reason while no request was late. */
    private static final String NONE_LATE = "; 0.00 % waited";

    private final ControllerFixture cluster = new ControllerFixture("""
            swell.deployments.echo.autoscaling { policy = adaptive, slo.wait = 1s, min-replicas = 1 }
            """);

    private long sequence;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theNextControllerContinuesFromTheLearnedState() {
        ActorRef<ControllerCommand> first = cluster.start();
        cluster.introduced(first);
        HostedReplica replica = cluster.hosted(cluster.expectStart(), ReplicaPhase.RUNNING);
        cluster.report(first, List.of(replica));
        assertThat(reasonAfter(first, 30)).contains("the load needs", NONE_LATE);
        assertThat(reasonAfter(first, 900)).contains("waited longer").doesNotContain(NONE_LATE);
        cluster.kit.stop(first);

        ActorRef<ControllerCommand> successor = cluster.start();
        cluster.expectHost(HostCommand.IntroduceController.class);
        cluster.report(successor, List.of(replica));

        assertThat(reasonAfter(successor, 30)).contains("waited longer").doesNotContain(NONE_LATE);
    }

    /** The state is written on the controller's node only; the other node gets it by gossip. */
    @Test
    void gossipCopiesTheLearnedStateToOtherProcesses() {
        byte[] learned = {1, 2, 3};
        ActorTestKit other = ActorTestKit.create(
                cluster.kit.system().name(), cluster.kit.system().settings().config());
        try {
            Cluster.get(other.system())
                    .manager()
                    .tell(Join.create(
                            Cluster.get(cluster.kit.system()).selfMember().address()));
            new SavedTexts(cluster.kit.system(), new Term(2, 1)).save(new PolicyState(ECHO, "adaptive", learned));

            other.createTestProbe().awaitAssert(Duration.ofSeconds(20), () -> {
                assertThat(TargetRecallTest.recalledState(other)).containsExactly(learned);
                return null;
            });
        } finally {
            other.shutdownTestKit();
        }
    }

    /**
     * Sends this many reports of one running request, a second apart; returns the reason for the target. The requests
     * 100, 200 and 300 are late.
     */
    private String reasonAfter(ActorRef<ControllerCommand> controller, int reports) {
        String reason = "";
        for (int i = 1; i <= reports; i++) {
            cluster.clock.advance(Duration.ofSeconds(1));
            sequence++;
            long late = Math.min(3, sequence / 100);
            LoadColumns columns = LoadColumns.ofSize(1);
            columns.set(0, 0, 1, new LoadSnapshot(0, 1, 0, sequence * 1_000_000, sequence, sequence - 1, 0, 0, late));
            cluster.push(controller, cluster.report(sequence, MetricsReport.SNAPSHOT, PackedLoad.of(columns)));
            reason = cluster.status(controller).deployments().get(0).reason();
        }
        return reason;
    }
}
