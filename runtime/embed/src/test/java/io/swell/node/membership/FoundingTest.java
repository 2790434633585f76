package io.swell.node.membership;

import static io.swell.node.membership.ModelCluster.FOR_GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.membership.Founding.Contact;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Each cluster has been formed once when a test begins. {@link ModelCluster} explains the names. */
class FoundingTest {

    @Test
    void aRestartedControllerWaitsForItsSavedMembersAndNamesThem() {
        ModelCluster cluster =
                ModelCluster.of("c1 r1 r2").cutOff(Contact.UNREACHABLE, "c1").kill(3, "c1");

        assertThat(cluster.run(600).formed).isOne();
        assertThat(cluster.node("c1").awaited).containsExactly("r1:25520", "r2:25520");
        assertThat(cluster.heal().run(10).isOneCluster()).isTrue();
    }

    @Test
    void withAnEmptyDiskItWaitsForTheListedMachinesUntilTheyAreDeclaredLost() {
        ModelCluster cluster = ModelCluster.of("c1 m1").kill(FOR_GOOD, "m1").loseDisk("c1");
        ModelNode controller = cluster.node("c1");

        assertThat(cluster.run(600).formed).isOne();
        assertThat(controller.awaited).containsExactly("general/m1");

        controller.membership.declareLost(controller.awaited, controller.millis());
        assertThat(cluster.run(10).scalers()).containsExactly(controller);
    }

    @Test
    void machinesThatAreNoLongerListedAndCallersAreNotAwaited() {
        ModelCluster cluster =
                ModelCluster.of("c1 m1 m2 w1").destroy("m1", "m2", "w1").kill(1, "c1");

        assertThat(cluster.run(10).formed).isEqualTo(2);
    }

    @Test
    void fewerNodesAtNewAddressesNeedNoOperator() {
        ModelCluster cluster = ModelCluster.of("c1 r1 r2 r3 r4")
                .destroy("r1", "r2", "r3")
                .move("r4")
                .kill(1, "c1");

        assertThat(cluster.run(45).isOneCluster()).isTrue();
    }

    @Test
    void refusedConnectionsAreBelievedOnlyWithoutPoolsAndSingletons() {
        assertThat(firstReturnsAlone(ModelCluster.of("c1 c2 c3"))).isTrue();
        assertThat(firstReturnsAlone(ModelCluster.of("c1 c2 c3 m1").destroy("m1")))
                .isFalse();
        assertThat(firstReturnsAlone(new ModelCluster("c1 c2 c3", "c", new SplittableRandom(1))))
                .isFalse();
    }

    @Test
    void afterACleanStopOfAllNodesTheFirstSeedNodeBeginsAlone() {
        assertThat(firstReturnsAlone(
                        withShards("c1 c2 c3").announceStop("c1", "c2", "c3").run(1)))
                .isTrue();
    }

    @Test
    void stoppedNodesWhoseHostsAreGoneGetThirtySecondsToEnd() {
        ModelCluster cluster = withShards("c1 r1 r2")
                .announceStop("c1", "r1", "r2")
                .run(1)
                .destroy("r1", "r2")
                .kill(1, "c1");

        assertThat(cluster.run(29).formed).isOne();
        assertThat(cluster.run(5).formed).isEqualTo(2);
    }

    @Test
    void aCleanStopSaysNothingAboutTheOtherNodes() {
        ModelCluster cluster =
                withShards("c1 r1 r2 r3 r4").announceStop("c1", "r1").run(1).destroy("r1");

        assertThat(cluster.cutOff(Contact.REFUSED, "c1").kill(1, "c1").run(300).formed)
                .isOne();
        assertThat(cluster.node("c1").awaited).containsExactly("r2:25520", "r3:25520", "r4:25520");
    }

    @Test
    void aNodeThatHangsInItsStopIsAwaited() {
        ModelCluster cluster = withShards("c1 r1").announceStop("c1", "r1").run(1);

        assertThat(cluster.pause(FOR_GOOD, "r1").kill(1, "c1").run(300).formed).isOne();
    }

    private static ModelCluster withShards(String hosts) {
        return new ModelCluster(hosts, "cr", new SplittableRandom(1));
    }

    private static boolean firstReturnsAlone(ModelCluster cluster) {
        return cluster.kill(FOR_GOOD, "c2", "c3")
                .kill(1, "c1")
                .run(100)
                .node("c1")
                .isMember();
    }

    @Test
    void anotherSeedNodeNeedsAMajorityAndGivesTheFirstTenSeconds() {
        ModelCluster cluster =
                ModelCluster.of("c1 c2 c3").kill(FOR_GOOD, "c1").kill(1, "c2").kill(100, "c3");

        assertThat(cluster.run(109).formed).isOne();
        assertThat(cluster.run(6).scalers()).containsExactly(cluster.node("c2"));
    }

    @Test
    void theLastSeedNodeFormsAClusterOnceTheOthersAreDeclaredLostAlsoAfterARestart() {
        ModelCluster cluster = ModelCluster.of("c1 c2 c3 m1")
                .destroy("c1", "c2", "m1")
                .kill(1, "c3")
                .run(100);
        ModelNode last = cluster.node("c3");
        assertThat(last.isMember()).isFalse();

        last.membership.declareLost(List.of("c1:25520", "c2:25520"), last.millis());
        assertThat(cluster.kill(1, "c3").run(10).scalers()).hasSize(1);
    }

    @Test
    void frozenSeedNodesMayBeInACluster() {
        assertThat(ModelCluster.of("c1 c2 c3")
                        .pause(FOR_GOOD, "c2", "c3")
                        .loseDisk("c1")
                        .run(300)
                        .formed)
                .isOne();
    }

    @Test
    void aNodeThatIsNoSeedNodeNeverFormsACluster() {
        assertThat(ModelCluster.of("c1 r1 r2").destroy("c1").kill(1, "r1", "r2").run(300).formed)
                .isOne();
    }
}
