package io.swell.shared.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.HoldUp;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.PackedLoad;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportedHoldUpsTest {

    private static final DeploymentId MAILS = new DeploymentId("mails");

    private static final MetricsReport LOAD = new MetricsReport(
            new ProcessId("node:1", 1), 1, 0, 0, 1, 0, Term.NONE, 0, false, 0, new String[0], PackedLoad.EMPTY);

    private final PendingReadings pending = new PendingReadings();

    private List<HoldUp> reportWithoutAnswer() {
        return pending.collect(LOAD, tooLarge -> {}, 0).holdUps();
    }

    @Test
    void onlyAFaultOfALinkIsReportedWithoutAnAcknowledgement() {
        pending.note(new HoldUp(MAILS, false, 6_000));
        assertThat(reportWithoutAnswer()).isEmpty();

        pending.note(new HoldUp(MAILS, true, 7_000));
        assertThat(reportWithoutAnswer()).containsExactly(new HoldUp(MAILS, true, 7_000));
        assertThat(reportWithoutAnswer()).isEmpty();
    }
}
