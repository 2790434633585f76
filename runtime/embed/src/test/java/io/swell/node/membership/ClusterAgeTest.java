package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterAgeTest {

    private static final long EARLIER_VERSION = 0;

    @Test
    void exactlyOneOfTwoClustersGivesUpAndItIsTheYoungerOne() {
        List<Long> oldestFirst = List.of(EARLIER_VERSION, 1_000L, 2_000L, ClusterAge.WITHOUT_CONTROLLER);
        for (int one = 0; one < oldestFirst.size(); one++) {
            for (int other = 0; other < oldestFirst.size(); other++) {
                assertThat(ClusterAge.givesUp(oldestFirst.get(one), oldestFirst.get(other)))
                        .isEqualTo(one > other);
            }
        }
    }

    @Test
    void noClusterGivesUpWhileAnAgeIsNotKnown() {
        assertThat(ClusterAge.givesUp(ClusterAge.NOT_KNOWN, 1_000)).isFalse();
        assertThat(ClusterAge.givesUp(1_000, ClusterAge.NOT_KNOWN)).isFalse();
    }
}
