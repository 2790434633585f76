package io.swell.controller.cycle;

import static io.swell.controller.cycle.PlayedHosts.A;
import static io.swell.controller.cycle.PlayedHosts.B;
import static io.swell.controller.cycle.PlayedHosts.C;
import static io.swell.controller.cycle.PlayedHosts.OTHER;
import static io.swell.controller.cycle.PlayedHosts.TAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.cycle.PlayedHosts.Actor;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.RouterNeeds.Staying;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The actors of nodes whose messages cannot be sent. */
class HomeActorsTest {

    private static final String SIX = "autoscaling { max-replicas = 6, slo.wait = 500ms }";

    private static PlayedHosts sends(PlayedHosts cluster, ProcessId... homes) {
        for (ProcessId home : homes) {
            cluster.needs.put(
                    home,
                    new RouterNeeds(
                            TAX, false, Staying.SERVED, 0, RouterNeeds.Unseen.NONE, RouterNeeds.Demand.AS_COUNTED));
        }
        return cluster;
    }

    private static PlayedHosts queues(PlayedHosts cluster, ProcessId home, Staying state, int messages) {
        cluster.needs.put(
                home,
                new RouterNeeds(TAX, false, state, messages, RouterNeeds.Unseen.NONE, RouterNeeds.Demand.AS_COUNTED));
        cluster.queued += messages;
        return cluster;
    }

    /** All six actors stay idle on the first two nodes. */
    private static PlayedHosts afterAPeak() {
        return new PlayedHosts(SIX, A, B)
                .scale(TAX, 6)
                .play(10)
                .resume()
                .play(600)
                .join(C)
                .play(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {SIX, "autoscaling {}", "autoscaling.min-replicas = 1"})
    void eachNodeKeepsAnActorWhileItSendsThem(String settings) {
        PlayedHosts cluster = new PlayedHosts(settings + ", autoscaling.keep-after-peak = 30s", A, B, C);
        int usual = cluster.play(5).actors().size();

        assertThat(sends(cluster, A, B, C).play(3_600).hostsOfActors()).containsExactlyInAnyOrder(A, B, C);
        assertThat(cluster.stops).isEmpty();
        assertThat(cluster.why()).contains("holds 3", "cannot be sent");

        cluster.needs.clear();
        assertThat(cluster.play(200).actors()).hasSize(usual);
        assertThat(cluster.target()).isEqualTo(usual);
    }

    @Test
    void oneIdleActorGivesWayAtTheMaximum() {
        PlayedHosts cluster = sends(afterAPeak(), C).play(600);

        assertThat(cluster.hostsOfActors()).hasSize(6).containsOnlyOnce(C);
        assertThat(cluster.stops).singleElement().asString().contains("cannot be sent");
    }

    @Test
    void aFixedNumberMovesToTheHomesButNoneTakesTheLastActorOfAnother() {
        PlayedHosts cluster = new PlayedHosts("replicas = 2", A).play(5).join(B).join(C);

        assertThat(sends(cluster, B, C).play(60).hostsOfActors()).containsExactlyInAnyOrder(B, C);
        List<Actor> before = cluster.actors();
        assertThat(sends(cluster, A).play(600).actors()).isEqualTo(before);
    }

    @Test
    void aBacklogGetsItsFurtherActorsAtHome() {
        PlayedHosts cluster = new PlayedHosts(SIX, A, B).play(20);

        queues(cluster, B, Staying.SERVED, 500).play(60);

        assertThat(cluster.hostsOfActors()).hasSize(6).containsOnlyOnce(A);
        assertThat(cluster.stops).isEmpty();
    }

    @Test
    void onlyAnOverdueBacklogTakesFurtherActorsFromOtherNodesAndLeavesEachOne() {
        PlayedHosts cluster = queues(afterAPeak(), C, Staying.SERVED, 500).play(30);
        assertThat(cluster.hostsOfActors()).containsOnlyOnce(C);

        queues(cluster, C, Staying.OVERDUE, 500).queued = 500;

        assertThat(cluster.play(600).hostsOfActors()).containsExactlyInAnyOrder(A, B, C, C, C, C);
        assertThat(cluster.stops).hasSize(4);
    }

    @Test
    void twoBacklogsShareTheActors() {
        PlayedHosts cluster = queues(new PlayedHosts(SIX, A, B).play(20), A, Staying.OVERDUE, 500)
                .play(60);

        queues(cluster, B, Staying.OVERDUE, 500).play(600);

        assertThat(Collections.frequency(cluster.hostsOfActors(), B)).isEqualTo(3);
        assertThat(cluster.stops).hasSize(2);
    }

    @Test
    void onlyMessagesThatCanTravelAskForNodes() {
        PlayedHosts cluster = new PlayedHosts("resources.gpu = 1, autoscaling.max-replicas = 6", A).play(20);

        assertThat(queues(cluster, A, Staying.OVERDUE, 500).play(120).nodesWanted())
                .isEqualTo(1);
        cluster.needs.clear();
        assertThat(cluster.play(120).nodesWanted()).isGreaterThan(1);
    }

    @Test
    void anIdleActorAtHomeKeepsItsRoomAndItsNode() {
        PlayedHosts cluster =
                sends(new PlayedHosts("resources.gpu = 1, " + SIX, A, B), A, B).play(60);

        assertThat(cluster.nodesWanted()).isEqualTo(2);
        assertThat(cluster.scale(OTHER, 1).play(60).stops).isEmpty();
    }

    @Test
    void anUpdateGivesEachHomeTheNewVersion() {
        PlayedHosts cluster = sends(new PlayedHosts(SIX, A, B, C).play(5), C).play(5);
        List<Actor> before = cluster.actors();

        cluster.apply(SIX + ", handler-config.rate = 2").play(60);

        assertThat(cluster.actors()).doesNotContainAnyElementsOf(before);
        assertThat(cluster.hostsOfActors()).contains(C);
    }

    @Test
    void aHoldForBroadcastsComesFirstButAReplacementGoesHome() {
        PlayedHosts cluster = new PlayedHosts(SIX, A, B).broadcast().join(C);
        assertThat(sends(cluster, C).play(60).hostsOfActors()).doesNotContain(C);

        cluster.replicas.removeFirst();

        assertThat(cluster.play(60).hostsOfActors()).hasSize(6).containsOnlyOnce(C);
    }
}
