package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.Coverage;
import org.junit.jupiter.api.Test;

class ReplicaNeedTest {

    private static Timeline atTen(Declared declared) {
        return Timeline.of(declared.bounds(1, 20).initial(10).targetOngoing(2).config());
    }

    private static int needed(Timeline timeline) {
        return timeline.state().need().replicas();
    }

    @Test
    void isTheTargetWhileTheLoadFitsIt() {
        assertThat(needed(atTen(deployment()).at(1).demand(20).holds(10))).isEqualTo(10);
    }

    @Test
    void risesAsSoonAsThePolicyWantsMoreButNotAboveTheMaximum() {
        Timeline timeline = atTen(deployment());
        assertThat(needed(timeline.at(1).demand(30).holds(10))).isEqualTo(15);
        assertThat(needed(timeline.at(2).demand(300).holds(10))).isEqualTo(20);
    }

    @Test
    void fallsWithoutWaitingForTheDownscaleDelayOrItsFactor() {
        assertThat(needed(atTen(deployment().factors(1, 0.1)).at(1).demand(0).holds(10)))
                .isEqualTo(1);
    }

    @Test
    void fallsWithoutWaitingForAStabilizationWindow() {
        Timeline timeline = atTen(deployment().policy("target-tracking")).load(20);
        for (int second = 1; second <= 120; second++) {
            timeline.at(second).load(second < 60 ? 20 : 4).holds(10);
        }
        assertThat(needed(timeline)).isEqualTo(2);
    }

    @Test
    void isTheTargetIfTheLoadIsUnknownOrAnOperatorHasSetIt() {
        assertThat(needed(atTen(deployment())
                        .heard(Coverage.complete(0))
                        .at(1)
                        .demand(0)
                        .holds(10)))
                .isEqualTo(10);

        ScalingOrder order = new ScalingOrder(ScalingOrder.Kind.SCALE, 30, ScalingOrder.UNLIMITED);
        assertThat(atTen(deployment())
                        .ordered(order)
                        .at(1)
                        .demand(0)
                        .scalesTo(30)
                        .state()
                        .need())
                .isEqualTo(new ReplicaNeed(30, 30));
    }
}
