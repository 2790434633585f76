package io.swell.controller.decision;

import static io.swell.controller.decision.DecisionReason.AS_WANTED;
import static io.swell.controller.decision.DecisionReason.BELOW_HALF_COVERAGE;
import static io.swell.controller.decision.DecisionReason.CONTROLLER_LAGGING;
import static io.swell.controller.decision.DecisionReason.ENOUGH;
import static io.swell.controller.decision.DecisionReason.MISSING_COULD_CHANGE_IT;
import static io.swell.controller.decision.DecisionReason.NOT_WATCHED_YET;
import static io.swell.controller.decision.DecisionReason.NO_REPORTS;
import static io.swell.controller.decision.DecisionReason.OUT_OF_BOUNDS;
import static io.swell.controller.decision.DecisionReason.UNREACHABLE_PROCESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.Coverage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The target is 10, ten replicas run, and each should have 2 requests. There are no delays, so that only missing
 * reports can hold the target.
 */
class CoverageTest {

    private record Case(String label, double ongoing, Coverage coverage, int target, DecisionReason reason) {
        @Override
        public String toString() {
            return label;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case("all report, more is wanted", 30, report(10, 0), 15, AS_WANTED),
                new Case("all report, fewer are wanted", 10, report(10, 0), 5, AS_WANTED),
                // up: missing processes are assumed to have no requests
                new Case("up, without the load of missing processes", 30, report(8, 6), 12, AS_WANTED),
                new Case(
                        "no change if up needs the load of missing processes",
                        24,
                        report(8, 6),
                        10,
                        MISSING_COULD_CHANGE_IT),
                new Case("up is not hindered by low coverage", 30, report(2, 4), 13, AS_WANTED),
                new Case("up is not hindered by a lagging controller", 30, lagging(), 15, AS_WANTED),
                new Case("up is not hindered by a fresh controller", 30, fresh(), 15, AS_WANTED),
                new Case("up is not hindered by an unreachable process", 30, unreachable(2), 14, AS_WANTED),
                // down: missing processes are assumed to run at target: 2 of 10 have 4 of 10 × 2 requests
                new Case("down less far, with missing processes at target", 8, report(8, 0), 6, AS_WANTED),
                new Case("down less far, with the last load of missing processes", 12, report(8, 6), 6, AS_WANTED),
                new Case("no down if missing processes may have load", 17, report(8, 0), 10, MISSING_COULD_CHANGE_IT),
                new Case("down at exactly half coverage", 2, report(5, 0), 6, AS_WANTED),
                new Case("no down below half coverage", 2, report(4, 0), 10, BELOW_HALF_COVERAGE),
                new Case("no down while a controller lags", 2, lagging(), 10, CONTROLLER_LAGGING),
                new Case("no down before a whole look-back period", 2, fresh(), 10, NOT_WATCHED_YET),
                new Case("no down with an unreachable process", 2, unreachable(1), 10, UNREACHABLE_PROCESS),
                new Case("down with an unreachable process without load", 2, unreachable(0), 2, AS_WANTED),
                // the target is enough: no report is needed
                new Case("enough, with one report", 20, report(1, 0), 10, ENOUGH),
                // without reports the load is unknown, not zero
                new Case("no process known", 0, new Coverage(0, 0, 0, 0, true, 0, false), 10, NO_REPORTS),
                new Case("no reports, little load", 1, report(0, 1), 10, NO_REPORTS),
                new Case("no reports, much load", 90, report(0, 90), 10, NO_REPORTS));
    }

    private static Coverage report(int fresh, double missingLoad) {
        return new Coverage(10, fresh, 0, missingLoad, true, 0, false);
    }

    private static Coverage lagging() {
        return new Coverage(10, 10, 0, 0, true, 25_000_000, true);
    }

    private static Coverage fresh() {
        return new Coverage(10, 10, 0, 0, false, 0, false);
    }

    private static Coverage unreachable(double missingLoad) {
        return new Coverage(10, 9, 1, missingLoad, true, 0, false);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void missingReportsLimitAChangeAndNeverCauseOne(Case given) {
        Timeline timeline = Timeline.of(
                        Declared.deployment().delays(0, 0).targetOngoing(2).config())
                .adopts(10)
                .at(0)
                .demand(given.ongoing())
                .heard(given.coverage());
        timeline.decide();
        assertThat(timeline.state().explain().reason()).isEqualTo(given.reason());
        assertThat(timeline.state().target()).isEqualTo(given.target());
    }

    @Test
    void missingReportsDoNotStartTheFirstReplica() {
        Timeline.of(Declared.deployment().bounds(0, 9).config())
                .at(0)
                .demand(3)
                .heard(report(9, 3))
                .holds(0)
                .demand(4)
                .scalesTo(1);
    }

    @Test
    void boundsHoldWithMissingReports() {
        Timeline.of(Declared.deployment().bounds(2, 9).config())
                .adopts(20)
                .at(0)
                .demand(0)
                .heard(report(0, 0))
                .scalesTo(9, OUT_OF_BOUNDS);
    }

    @Test
    void whileReportsAreMissingADelayContinuesButDoesNotBegin() {
        // downscale delay 60 s: fewer needed since 0, reports missing from 30 to 70, removed once they are complete
        Timeline.of(Declared.deployment().delays(0, 60).config())
                .adopts(10)
                .at(0)
                .demand(2)
                .holds(10)
                .at(30)
                .demand(2)
                .heard(report(3, 0))
                .holds(10, BELOW_HALF_COVERAGE)
                .at(69)
                .demand(2)
                .holds(10, BELOW_HALF_COVERAGE)
                .at(70)
                .demand(2)
                .heard(report(10, 0))
                .scalesTo(1);

        // no complete reports before 70, so the delay begins then
        Timeline.of(Declared.deployment().delays(0, 60).config())
                .adopts(10)
                .at(0)
                .demand(2)
                .heard(fresh())
                .holds(10, NOT_WATCHED_YET)
                .due(1)
                .at(70)
                .demand(2)
                .heard(report(10, 0))
                .holds(10)
                .at(130)
                .demand(2)
                .scalesTo(1);
    }

    @Test
    void theDelayStartsOverAfterATimeWithoutReports() {
        Timeline.of(Declared.deployment().delays(0, 60).config())
                .adopts(10)
                .at(0)
                .demand(2)
                .holds(10)
                .at(30)
                .demand(2)
                .heard(report(0, 0))
                .holds(10, NO_REPORTS)
                .at(61)
                .demand(2)
                .heard(report(10, 0))
                .holds(10)
                .at(121)
                .demand(2)
                .scalesTo(1);
    }
}
