package io.swell.shared.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two deployments have been reported at time 0, and the next full report is due after a second. */
final class ShortReportsTest {

    private static final long MILLI = 1_000_000;
    private static final DeploymentId WAITS = new DeploymentId("waits");

    private final ProcessReports reports = new ProcessReports(
            new ProcessId("a:1", 1),
            SwellSettings.fromConfig(ConfigFactory.defaultReference()).metricsPusher(),
            0);
    private final LoadMeter other = new LoadMeter(0);
    private final LoadMeter waiting = new LoadMeter(0);

    @BeforeEach
    void reportBoth() {
        reports.register(new HandleId(new DeploymentId("other"), 1), other);
        reports.register(new HandleId(WAITS, 2), waiting);
        waiting.queued(0);
        send(0);
    }

    /** Returns the numbers of the deployments in the report. */
    private int[] send(long millis) {
        MetricsReport report = reports.collect(millis * MILLI).get(0);
        reports.acknowledged(Term.NONE, report.sequence(), Duration.ofSeconds(1));
        LoadColumns columns = new LoadColumns();
        report.load().unpack(columns);
        return columns.deployment();
    }

    @Test
    void hasOnlyTheWaitingDeploymentEvenWithoutAChangeAndLeavesTheRestToTheFullReport() {
        other.queued(10 * MILLI);

        reports.noteWaiting(WAITS);

        assertThat(reports.dueNanos()).isNotPositive();
        assertThat(send(20)).containsExactly(1);
        assertThat(reports.dueNanos()).isEqualTo(1_000 * MILLI);
        assertThat(send(1_000)).containsExactly(0);
    }

    @Test
    void keepsTheUrgentIntervalAfterSomeInARow() {
        int sent = 0;
        for (long millis = 1; millis < 10_000; millis++) {
            reports.noteWaiting(WAITS);
            if (reports.dueNanos() <= millis * MILLI) {
                send(millis);
                sent++;
            }
        }

        assertThat(sent).isBetween(110, 135);
    }

    @Test
    void awaitsTheAnswerToTheReportInFlight() {
        reports.noteWaiting(WAITS);
        reports.collect(20 * MILLI);

        reports.noteWaiting(WAITS);

        assertThat(reports.dueNanos()).isGreaterThanOrEqualTo(1_000 * MILLI);
    }
}
