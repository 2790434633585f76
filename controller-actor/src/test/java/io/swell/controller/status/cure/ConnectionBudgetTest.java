package io.swell.controller.status.cure;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.ConnectionBudget;
import io.swell.controller.nodes.ConnectionBudget.Open;
import io.swell.controller.nodes.ConnectionBudget.Rollout;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionBudgetTest {

    private static ConnectionBudget of(Rollout rollout, int withTen, int withForty) {
        IntStream pools = IntStream.range(0, withTen + withForty).map(node -> node < withTen ? 10 : 40);
        return new ConnectionBudget(Open.of(pools.summaryStatistics()), OptionalInt.of(100), rollout);
    }

    @ParameterizedTest
    @CsvSource({"BY_SWELL, 8", "BY_PLATFORM, 5"})
    void leavesRoomForTheOldNodesOfARollout(Rollout rollout, int nodes) {
        ConnectionBudget budget = of(rollout, 3, 0);

        assertThat(budget.mostNodes()).isEqualTo(nodes);
        assertThat(budget.inRollout(nodes)).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({
        "BY_SWELL, 8, 1, 7",
        "BY_SWELL, 2, 1, 3",
        "BY_SWELL, 4, 2, 4",
        "BY_SWELL, 0, 3, 1",
        "BY_PLATFORM, 5, 1, 5"
    })
    void aLargerPoolEndsGrowthAndRemovesOnlyTheExcess(Rollout rollout, int withTen, int withForty, int nodes) {
        assertThat(of(rollout, withTen, withForty).mostNodes()).isEqualTo(nodes);
    }
}
