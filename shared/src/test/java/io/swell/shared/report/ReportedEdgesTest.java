package io.swell.shared.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.EdgeMeter;
import io.swell.shared.load.EdgeUse;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.PackedLoad;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The way of an edge from its meter into a JVM's reports, which come once a second. */
class ReportedEdgesTest {

    private static final long SECOND = 1_000_000_000;
    private static final DeploymentId GATEWAY = new DeploymentId("gateway");

    private final EdgeMeter meter = new EdgeMeter();
    private final PendingReadings pending = new PendingReadings();
    private Term term = new Term(1, 1);
    private long reports;

    ReportedEdgesTest() {
        report(); // only a controller that has answered gets readings
    }

    private static EdgeMeter.Edge to(int tenant) {
        return new EdgeMeter.Edge(GATEWAY, new DeploymentId("tenant-" + tenant));
    }

    private void callEach(int tenants) {
        IntStream.range(0, tenants).forEach(tenant -> meter.began(to(tenant), false, reports * SECOND));
    }

    private List<EdgeUse> report() {
        long now = ++reports * SECOND;
        meter.take(now).forEach(pending::note);
        MetricsReport load = new MetricsReport(
                new ProcessId("node:1", 1),
                reports,
                reports - 1,
                0,
                1,
                now / 1_000,
                Term.NONE,
                0,
                false,
                0,
                new String[0],
                PackedLoad.EMPTY);
        List<EdgeUse> sent = pending.collect(load, tooLarge -> {}, now).edges();
        pending.acknowledged(
                new PusherCommand.ReportAcknowledged(term, reports, Duration.ofSeconds(1), Optional.empty()));
        return sent;
    }

    @Test
    void anOpenCallCountsInEachReportUntilItEnds() {
        meter.began(to(1), true, SECOND + SECOND / 2);
        assertThat(report()).containsExactly(new EdgeUse(GATEWAY, to(1).callee(), 1, 0, 500_000, 0));

        meter.ended(to(1), SECOND / 10, 2 * SECOND + SECOND / 4);
        assertThat(report()).containsExactly(new EdgeUse(GATEWAY, to(1).callee(), 0, 1, 250_000, 100_000));
        assertThat(report()).isEmpty();
    }

    @Test
    void ofAThousandEdgesOnlyThoseWithNewCallsAreSentAgain() {
        callEach(1_000);
        int first = report().size();
        assertThat(first).as("those that fit").isLessThan(1_000);
        assertThat(report()).hasSize(1_000 - first);

        callEach(3);

        assertThat(report()).hasSize(3);
        assertThat(report()).isEmpty();
    }

    @Test
    void aNewControllerGetsNoCallsFromBeforeItsTime() {
        callEach(1_000);
        term = new Term(2, 1);
        report();

        assertThat(report()).isEmpty();
    }
}
