package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColdStartTest {

    @Test
    void isAMinuteUntilAStartWasMeasured() {
        assertThat(after(0, 0).words()).isEqualTo("a replica is assumed to start in 60 s");
    }

    @Test
    void anHourCountsAsFiveMinutes() {
        assertThat(after(3_600, 0).seconds()).isEqualTo(300);
    }

    @Test
    void theStartOfANodeIsAdded() {
        assertThat(after(5, 60).seconds()).isEqualTo(65);
    }

    @Test
    void nothingIsAssumedOnTopOfTheStartOfANode() {
        assertThat(after(0, 4).words()).isEqualTo("a node starts in 4 s");
    }

    /** A saved 12 stands for no measurement. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 12, 90})
    void aControllerThatHasTimedNoStartKeepsTheSavedOne(double seconds) {
        ColdStart successor = new ColdStart();
        successor.restore(after(seconds, 0).saved());
        successor.observe(Facts.ofSlots(1));

        assertThat(successor.words()).isEqualTo(after(seconds, 0).words());
    }

    private static ColdStart after(double replicaSeconds, double nodeSeconds) {
        ColdStart start = new ColdStart();
        start.observe(SampleFacts.ofReplicas(Facts.ofSlots(1).account(), replicaSeconds, nodeSeconds, false, false));
        return start;
    }
}
