package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.membership.OtherClusters.Side;
import io.swell.shared.id.ProcessId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OtherClustersTest {

    private static final Duration CERTAIN = Duration.ofSeconds(20);
    private static final ProcessId OTHER = new ProcessId("127.0.0.1:1", 1);
    private static final Side OLD_AND_SMALL = new Side(1, 1_000, false, false);
    private static final Side YOUNG_AND_LARGE = new Side(5, 2_000, false, false);

    private final OtherClusters clusters = new OtherClusters(CERTAIN, true);

    @Test
    void theYoungerClusterGivesUpOnceWhenTheOtherIsCertain() {
        assertThat(clusters.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 0))
                .isFalse();
        assertThat(clusters.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 19_999))
                .isFalse();
        assertThat(clusters.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 20_000))
                .isTrue();
        assertThat(clusters.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 25_000))
                .isFalse();
        assertThat(clusters.hasGivenUp()).isTrue();
    }

    @Test
    void theOlderClusterStays() {
        clusters.givesUpFor(OTHER, YOUNG_AND_LARGE, OLD_AND_SMALL, 0);
        assertThat(clusters.givesUpFor(OTHER, YOUNG_AND_LARGE, OLD_AND_SMALL, 20_000))
                .isFalse();
    }

    @Test
    void theClusterWithTheMajorityStaysThoughItIsYounger() {
        Side majority = new Side(2, 2_000, true, false);

        assertThat(majority.givesUpFor(OLD_AND_SMALL)).isFalse();
        assertThat(OLD_AND_SMALL.givesUpFor(majority)).isTrue();
    }

    @Test
    void controllerNodesThatMissedTheSurvivorsGiveUpUnlessTheyHaveOtherNodes() {
        Side survivors = new Side(5, ClusterAge.WITHOUT_CONTROLLER, false, false);
        Side bare = new Side(3, 2_000, true, true);

        assertThat(bare.givesUpFor(survivors)).isTrue();
        assertThat(survivors.givesUpFor(bare)).isFalse();
        assertThat(survivors.givesUpFor(new Side(4, 2_000, true, false))).isTrue();
    }

    @Test
    void aNodeThatWasAMemberInBetweenIsSeenAnew() {
        clusters.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 0);
        clusters.remove(OTHER);
        assertThat(clusters.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 20_000))
                .isFalse();
    }

    @Test
    void aClusterThatIsNotSwellsOwnStays() {
        OtherClusters foreign = new OtherClusters(CERTAIN, false);
        foreign.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 0);
        assertThat(foreign.givesUpFor(OTHER, OLD_AND_SMALL, YOUNG_AND_LARGE, 20_000))
                .isFalse();
    }
}
