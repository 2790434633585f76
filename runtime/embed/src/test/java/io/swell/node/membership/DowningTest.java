package io.swell.node.membership;

import static io.swell.node.membership.ModelCluster.FOR_GOOD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.nodes.providers.PoolGate;
import io.swell.node.NodeMain;
import io.swell.node.membership.Downing.Cause;
import io.swell.node.membership.Founding.Contact;
import io.swell.shared.config.ClusterSettings;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The failure detector takes 3 s. {@link ModelCluster} explains the names. */
class DowningTest {

    private static final String USUAL = "c1 c2 c3 r1 r2 w1";

    @Test
    void downsADeadNodeAfterSevenSeconds() {
        ModelCluster cluster = ModelCluster.of(USUAL).kill(FOR_GOOD, "r1");

        assertThat(cluster.run(9).downed).isEmpty();
        assertThat(cluster.run(1).downed).containsExactly(entry("r1", Cause.DEAD));
    }

    @Test
    void waitsNinetySecondsForASilentNodeAndTwentyForAControllerNodeWithoutReplicas() {
        ModelCluster cluster = ModelCluster.of(USUAL).destroy("r1", "c3");

        assertThat(cluster.run(22).downed).isEmpty();
        assertThat(cluster.run(70).downed).containsExactly(entry("c3", Cause.SILENT));
        assertThat(cluster.run(1).downed).containsEntry("r1", Cause.SILENT);
    }

    @Test
    void aSilentCallerIsDownedEarlyOnlyIfItHoldsUpAnotherNode() {
        ModelCluster cluster = ModelCluster.of(USUAL).destroy("w1");

        assertThat(cluster.run(50).downed).isEmpty();
        assertThat(cluster.restart("r1").run(2).downed).containsExactly(entry("w1", Cause.SILENT));
    }

    @Test
    void theSilenceIsCountedAnewOnceWhenACutNetworkHeals() {
        ModelCluster cluster =
                ModelCluster.of(USUAL).cutOff(Contact.UNREACHABLE, "r1").run(60);
        assertThat(cluster.heal().pause(FOR_GOOD, "r1").run(60).downed).isEmpty();

        cluster.cutOff(Contact.UNREACHABLE, "r1").run(5).heal().pause(FOR_GOOD, "r1");
        assertThat(cluster.run(30).downed).containsOnlyKeys("r1");
    }

    @Test
    void aControllerThatMissesMostNodesDownsNoneUntilTheyAreDeclaredLost() {
        ModelCluster cluster = ModelCluster.of("c1 m1 m2 m3").kill(FOR_GOOD, "m1", "m2", "m3");
        ModelNode controller = cluster.node("c1");

        assertThat(cluster.run(700).downed).isEmpty();
        assertThat(cluster.cloud.terminated).isEmpty();
        PoolGate.Permit permit = controller.membership.lease().at(controller.millis());
        assertThat(permit.doubt()).contains("only 1 of the 4", "m2:25520");
        assertThat(permit.mayGrow()).isTrue();

        controller.membership.declareLost(controller.awaited, controller.millis());
        assertThat(cluster.run(300).cloud.machines()).containsExactly("m4", "m5", "m6");
    }

    @Test
    void timeWithoutAMajorityCountsAgainstNoNode() {
        ModelCluster cluster = ModelCluster.of("c1 r1 r2").pause(200, "r1").pause(260, "r2");

        assertThat(cluster.run(300).downed).isEmpty();
    }

    @Test
    void aNodeThatWaitsToJoinGivesTheSurvivorsItsVote() {
        ModelCluster cluster = ModelCluster.of("c1 c2 c3").kill(FOR_GOOD, "c2").kill(60, "c1");

        assertThat(cluster.run(59).downed).isEmpty();
        assertThat(cluster.run(20).scalers()).containsExactly(cluster.node("c3"));
    }

    @Test
    void aControllerWithAnEmptyDiskProvesToTheSurvivorsThatMostMachinesHaveDied() {
        ModelCluster cluster =
                ModelCluster.of("c1 m1 m2 m3 m4").destroy("m1", "m2", "m3").loseDisk("c1");

        assertThat(cluster.run(20).scalers()).hasSize(1);
        assertThat(cluster.removed).isEmpty();
    }

    @Test
    void aBrokenLinkCostsOneEndAndOnlyAfterNinetySeconds() {
        ModelCluster cluster = ModelCluster.of(USUAL).breakLink("r1", "r2");

        assertThat(cluster.run(90).downed).isEmpty();
        assertThat(cluster.run(5).downed).containsExactly(entry("r2", Cause.BROKEN_LINK));
    }

    @Test
    void aQuarantineBetweenMembersCostsOneOfThemWithinSeconds() {
        ModelCluster cluster = ModelCluster.of(USUAL);
        cluster.node("r1").gossip.quarantined.add(cluster.node("w1"));

        assertThat(cluster.run(15).downed).containsExactly(entry("w1", Cause.BROKEN_LINK));
    }

    @Test
    void aCallerThatMissesTheControllerNodesIsDownedInsteadOfThem() {
        ModelCluster cluster = ModelCluster.of(USUAL)
                .breakLink("w1", "c1")
                .breakLink("w1", "c2")
                .breakLink("w1", "c3");

        assertThat(cluster.run(100).downed).containsExactly(entry("w1", Cause.BROKEN_LINK));
    }

    @Test
    void aNodeWithSingletonsIsGivenUpWithinSecondsByItselfAndByTheMajority() {
        ModelCluster cluster = new ModelCluster(USUAL, "r", new SplittableRandom(1)).cutOff(Contact.UNREACHABLE, "r1");

        assertThat(cluster.run(9).downed).isEmpty();
        assertThat(cluster.run(4).removed).containsExactly("r1");
        assertThat(cluster.node("c1").gossip.members).hasSize(5);
    }

    @Test
    void nodesWithSingletonsDoNotDownEachOther() {
        ModelCluster cluster = new ModelCluster(USUAL, "r", new SplittableRandom(1)).breakLink("r1", "r2");

        assertThat(cluster.run(90).downed).isEmpty();
        assertThat(cluster.run(10).removed).containsExactly("r2");
    }

    @Test
    void aSoundClusterAsksFewQuestionsAndOnlyOneNodeAsksAboutASilentOne() {
        ModelCluster cluster = ModelCluster.of("c1" + " m".repeat(20));
        cluster.nodes().forEach(node -> node.questions = 0);
        assertThat(cluster.run(10).node("c1").questions).isEqualTo(30);

        cluster.pause(20, "m7").run(10);
        assertThat(cluster.nodes().filter(node -> node.questions > 0)).containsExactly(cluster.node("c1"));
    }

    @Test
    void withTheShippedTimesAControllersLeaseLapsesBeforeItsNodeIsDowned() {
        Config shipped = NodeMain.withDefaults(ConfigFactory.empty());

        assertThat(shipped.getDuration("akka.cluster.failure-detector.acceptable-heartbeat-pause")
                        .plus(ClusterSettings.fromConfig(shipped).removal().dead())
                        .toMillis())
                .isGreaterThanOrEqualTo(PoolLease.HOLDS_MILLIS);
    }
}
