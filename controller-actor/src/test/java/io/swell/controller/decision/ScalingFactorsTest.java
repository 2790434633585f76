package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalingFactorsTest {

    @ParameterizedTest(name = "factors {0} and {1}: {3} running and {2} desired make {4}")
    @CsvSource({
        // up, down, desired, running, next
        "1, 1, 4.1, 2, 5",
        "1, 1, 2.0, 2, 2",
        "1, 1, 1.9, 2, 2", // not a whole replica less
        "1, 1, 0, 5, 0",
        "0.5, 1, 10, 2, 6",
        "2, 1, 10, 2, 18",
        "0.01, 1, 2.1, 2, 3", // at least one replica more
        "1, 0.2, 9.5, 10, 10",
        "1, 0.2, 8.9, 10, 9", // at least one replica less
        "1, 0.5, 5, 20, 13",
        "1, 10, 0, 5, 0", // never below zero
        "10, 10, 2.1, 0, 3", // the factor does not apply without running replicas
        "1, 1, 1e300, 3, 2147483647",
    })
    void goesThePartOfTheWayThatTheFactorGives(double up, double down, double desired, int running, int next) {
        assertThat(new ScalingFactors(up, down).next(desired, running)).isEqualTo(next);
    }

    @ParameterizedTest(name = "{2} running of {3} target, {1} desired with a factor of {0}: {4}")
    @CsvSource({
        "0.5, 19.5, 12, 20, 20", // as many are desired as are target
        "0.5, 30, 12, 20, 21",
        "0.5, 24, 12, 20, 20", // the factor makes it 18
        "0.5, 15, 12, 20, 15", // the factor makes it 14
        "0.5, 5, 12, 20, 9",
        "2, 15, 12, 20, 18",
        "0.5, 4, 12, 5, 5", // the factor makes it 8
        "0.5, 8, 12, 5, 8", // the factor makes it 10
        "1, 15, 12, 20, 15",
    })
    void whileReplicasStartOrDrainTheTargetNeverMovesAwayFromTheDesiredNumber(
            double factor, double desired, int running, int target, int next) {
        assertThat(new ScalingFactors(factor, factor).next(desired, running, target))
                .isEqualTo(next);
    }

    @ParameterizedTest(name = "factor {0}: {1}")
    @CsvSource({"1, 1", "0.5, 1", "2.5, 3", "10, 10"})
    void theFirstReplicasAreOneTimesTheFactor(double up, int first) {
        assertThat(new ScalingFactors(up, 1).first()).isEqualTo(first);
    }
}
