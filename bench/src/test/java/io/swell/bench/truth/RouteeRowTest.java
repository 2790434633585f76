package io.swell.bench.truth;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.bench.truth.RouteeRow.Advice;
import io.swell.bench.truth.RouteeRow.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteeRowTest {

    private static Run run(String setting, double percentLate, int replicaSeconds, Advice... advice) {
        return new Run(setting, percentLate, 0, percentLate, 0, replicaSeconds, List.of(advice));
    }

    private static RouteeRow row(Run auto, Run... fixed) {
        return new RouteeRow("blocks/step", auto, List.of(fixed));
    }

    @Test
    void theControlIsTheCheapestOfThoseWithTheFewestLateCalls() {
        RouteeRow row = row(run("auto", 0, 50), run("1", 2, 400), run("2", 2.5, 300), run("5", 20, 100));

        assertThat(row.control().setting()).isEqualTo("2");
    }

    @Test
    void autoMayBeFivePointsLaterAndCostHalfAsMuchAgain() {
        assertThat(row(run("auto", 7, 150), run("1", 2, 100)).mistake()).isEmpty();
        assertThat(row(run("auto", 7.1, 151), run("1", 2, 100)).mistake()).isEqualTo("late, cost");
    }

    @Test
    void nothingPassesBesideAControlThatIsLateItself() {
        assertThat(row(run("auto", 100, 100), run("1", 100, 400)).mistake()).isEqualTo("no valid control");
    }

    @Test
    void unexplainedCallsDoNotMakeUpForAWrongCount() {
        Run auto = new Run("auto", 20, 0, 14, 6, 100, List.of());

        assertThat(row(auto, run("1", 20, 100)).mistake()).isEqualTo("count");
    }

    @Test
    void adviceIsJudgedByTheRunThatFollowsIt() {
        Advice raise = new Advice("if it lasts, raise max-ongoing-requests", 1);
        Advice measure = new Advice("set swell.deployments.a.max-ongoing-requests = auto", 1);
        Run auto = run("auto", 2, 100);

        assertThat(row(auto, run("1", 2, 100, raise), run("2", 30, 100)).mistake())
                .isEqualTo("advice");
        assertThat(row(auto, run("1", 2, 100, measure), run("2", 30, 100)).mistake())
                .isEmpty();
        assertThat(row(run("auto", 30, 100), run("1", 2, 100, measure)).mistake())
                .isEqualTo("late, advice");
    }
}
