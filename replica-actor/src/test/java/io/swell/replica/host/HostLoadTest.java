package io.swell.replica.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.context.RequestGauge;
import io.swell.replica.host.HostLoad.Reading;
import io.swell.shared.balancing.NodeLoads;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostLoadTest {

    private final HostLoad load = new HostLoad();
    private final RequestGauge renders = withCallsOf(Duration.ofMillis(100));
    private final RequestGauge polls = withCallsOf(Duration.ofMillis(500));

    @Test
    void weighsTheOpenCallsOfAllDeploymentsByTheirCpu() {
        observe(new Reading(List.of(renders), 1, 3, 1), 0);
        renders.has(4, 0);
        polls.has(400, 0);

        assertThat(renders.nodeLoad()).as("4 × 0.5 + 400 × 0.001 of 4 CPUs").isEqualTo(60);
        renders.has(10, 0);
        assertThat(renders.nodeLoad()).isEqualTo(135);
    }

    @Test
    void countsWorkOutsideOfCalls() {
        observe(new Reading(List.of(renders), 1.5, 0.5, 0), 2);

        assertThat(renders.nodeLoad()).isEqualTo(75);
    }

    @Test
    void callsThatHardlyComputeOrAreNotMeasuredReportNothing() {
        observe(new Reading(List.of(renders), 0, 0, 0), 2);

        assertThat(polls.nodeLoad()).isEqualTo(NodeLoads.NO_REPORT);
        assertThat(renders.nodeLoad()).isEqualTo(NodeLoads.NO_REPORT);
    }

    private void observe(Reading ofRenders, double otherCpu) {
        load.observe(
                Map.of(
                        new DeploymentId("renders"),
                        ofRenders,
                        new DeploymentId("polls"),
                        new Reading(List.of(polls), 0.1, 100, 0)),
                otherCpu,
                4);
    }

    private static RequestGauge withCallsOf(Duration time) {
        RequestGauge gauge = new RequestGauge(Duration.ofSeconds(20), time::toNanos, nanos -> {});
        gauge.ended(0);
        return gauge;
    }
}
