package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PanicWindowPolicyTest {

    private static Timeline of(Declared declared) {
        return Timeline.of(declared.policy("panic-window").config());
    }

    @Test
    void sizesForTheMeanOfAMinuteEveryTwoSeconds() {
        Timeline timeline = of(deployment().targetOngoing(2)).adopts(2);
        for (int second = 0; second <= 60; second++) {
            timeline.at(second).load(3).holds(2);
        }
        // The minute's mean passes 4 after 20 s of 6, and the next tick sees it.
        timeline.load(6);
        for (int second = 61; second < 82; second++) {
            timeline.at(second).holds(2);
        }
        timeline.at(82).scalesTo(3);
    }

    @Test
    void aDoubledLoadStartsAPanicThatRemovesNoReplicas() {
        Timeline timeline = of(deployment().targetOngoing(2));
        for (int second = 0; second < 60; second += 2) {
            timeline.at(second).load(2).holds(1);
        }
        timeline.at(60).load(20).decide();
        timeline.at(62).decide();
        assertThat(timeline.state().target())
                .as("for a mean of 6.7 over six seconds")
                .isGreaterThanOrEqualTo(3);
        timeline.at(64).decide();
        timeline.at(66).decide();
        assertThat(timeline.state().target()).isEqualTo(10);
        timeline.load(2);
        for (int second = 68; second < 120; second += 2) {
            timeline.at(second).holds(10);
        }
        for (int second = 120; second < 300; second += 2) {
            timeline.at(second).decide();
        }
        assertThat(timeline.state().target()).isEqualTo(1);
    }

    @Test
    void keepsInitialReplicasForTheScaleDownDelayEvenIfTheyStartSlowly() {
        Timeline timeline = of(deployment().bounds(0, 9).initial(4).panicDelay(300));
        for (int second = 0; second < 300; second++) {
            timeline.at(second).running(second < 90 ? 0 : 4).holds(4);
        }
        for (int second = 300; second < 370; second++) {
            timeline.at(second).decide();
        }
        assertThat(timeline.state().target()).isLessThan(4);
    }

    @Test
    void theScaleUpLimitRemovesNoReplicasWhileSomeArePending() {
        Timeline timeline = of(deployment().targetOngoing(2).bounds(1, 50).panicRates(1.2, 2))
                .adopts(20);
        for (int second = 0; second < 400; second += 2) {
            timeline.at(second).load(39).running(second < 200 ? 20 : 12).holds(20);
        }
    }

    @Test
    void reportsBetweenTwoDecisionsChangeNothing() {
        SplittableRandom random = new SplittableRandom(7);
        Timeline seldom = of(deployment().targetOngoing(2));
        Timeline often = of(deployment().targetOngoing(2));
        double load = 0;
        for (int second = 0; second < 600; second += 2) {
            seldom.at(second).load(load).decide();
            often.at(second).load(load).decide();
            assertThat(often.state().target()).isEqualTo(seldom.state().target());
            for (int part = 1; part < 20; part++) {
                often.at(second + part / 10.0).decide();
            }
            load = random.nextInt(10) == 0 ? random.nextInt(60) : load;
        }
    }

    @Test
    void isNeverDueWithoutLoadAndSurplusReplicas() {
        Timeline timeline = of(deployment().targetOngoing(2));
        timeline.at(0).load(6).decide();
        timeline.load(0);
        for (int second = 2; second <= 200; second += 2) {
            timeline.at(second).decide();
        }
        timeline.settled();
        timeline.at(90_000).holds(1).settled();
        timeline.at(90_001).load(50).decide();
        timeline.at(90_004).decide();
        assertThat(timeline.state().target())
                .as("hours without load do not lower the mean of later load")
                .isGreaterThan(5);
    }
}
