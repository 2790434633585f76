package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.ThroughputWindow;
import org.junit.jupiter.api.Test;

class CrowdingTest {

    private final UsualTime usual = new UsualTime();
    private final Crowding crowding = new Crowding(usual);

    private void play(int seconds, double rate, double callSeconds, boolean isCrowded) {
        for (int second = 0; second < seconds; second += 5) {
            usual.add(new ThroughputWindow(5, 0, Math.round(5 * rate), 0, 0, 5 * rate * callSeconds, false));
            crowding.observe(5, 5 * rate * callSeconds, 5 * rate, isCrowded, false);
        }
    }

    @Test
    void callsThatKeepTheirSpeedMayCrowd() {
        play(600, 10, 1, false);
        play(86_400, 200, 1.2, true);

        assertThat(crowding.harms()).isFalse();
    }

    @Test
    void aDependencyThatSlowsDownInOneStepIsNoFullPool() {
        play(600, 10, 1, false);
        play(10, 10, 4, true);
        play(3_600, 10, 10, true);

        assertThat(crowding.harms()).isFalse();
    }

    @Test
    void callsThatGetEverSlowerInACrowdEndItForADay() {
        play(600, 8, 1, false);
        play(10, 10, 2, true);
        play(10, 10, 3, true);
        play(10, 10, 4, true);
        assertThat(crowding.harms()).isTrue();

        play(86_000, 10, 1, false);
        assertThat(crowding.harms()).isTrue();
        play(600, 10, 1, false);
        assertThat(crowding.harms()).isFalse();
    }

    @Test
    void callsThatGotSlowerBeforeTheCrowdCameSayNothingAboutIt() {
        play(600, 10, 1, false);
        play(300, 10, 3, false);
        play(600, 50, 3, true);

        assertThat(crowding.harms()).isFalse();
    }

    @Test
    void aBurstOfLongCallsIsNotSlowBeforeTheyHaveEnded() {
        play(3_600, 1, 60, false);
        for (int second = 0; second < 60; second += 5) {
            crowding.observe(5, 5 * (60 + 9 * second), 5, true, false);
        }
        play(1_800, 10, 60, true);

        assertThat(crowding.harms()).isFalse();
    }

    @Test
    void waitsForAConnectionNeedNoUsualTime() {
        crowding.observe(5, 20, 10, false, true);
        crowding.observe(5, 20, 10, false, true);
        assertThat(crowding.harms()).isFalse();

        crowding.observe(5, 100, 10, true, true);
        crowding.observe(5, 100, 10, true, true);
        assertThat(crowding.harms()).isTrue();
    }
}
