package io.swell.node.reports;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Readings;
import io.swell.testsupport.Seeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * Load reports from pushers to controllers over a channel that drops, repeats, delays, reorders and cuts messages,
 * while processes start and crash and controllers are replaced. The test is in this module because it needs both sides.
 */
class MetricsPathSimulationTest {

    private static final int SEEDS = 1_200;

    /** Artery's default maximum frame. */
    private static final int FRAME_BYTES = 256 * 1_024;

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Serialization SERIALIZATION = SerializationExtension.get(KIT.system());
    private static final TestProbe<PusherCommand> PUSHER = KIT.createTestProbe();
    private static final TestProbe<DirectoryCommand> DIRECTORY = KIT.createTestProbe();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void theControllersTotalsAreExactOnceTheFaultsAreOver() {
        Seeds.check(0, SEEDS, seed -> {
            ReportingCluster cluster = new ReportingCluster(seed, MetricsPathSimulationTest::staysBelowTheFrame);
            cluster.runWithFaults();
            cluster.becomeQuiet();
            cluster.totalsEqualTheTruth();
        });
    }

    @Test
    void withoutCrashesTheControllersLoadIntegralsAreExact() {
        Seeds.check(0, SEEDS / 4, seed -> {
            ReportingCluster cluster = new ReportingCluster(seed, MetricsPathSimulationTest::staysBelowTheFrame);
            cluster.withoutCrashes();
            cluster.becomeQuiet();
            long offset = cluster.integralError();
            cluster.runWithFaults();
            cluster.finishAllRequests();
            cluster.becomeQuiet();
            assertThat(cluster.integralError()).as("error added under faults").isEqualTo(offset);
        });
    }

    @Test
    void afterALostAcknowledgementTheNextReportRepeatsTheLostRows() {
        // A request that was open only in the unacknowledged report must not stay open at the controller.
        ReportingCluster cluster = new ReportingCluster(0, report -> {});
        cluster.loseOneAcknowledgementAroundAShortRequest();
        cluster.becomeQuiet();
        cluster.totalsEqualTheTruth();
    }

    private static void staysBelowTheFrame(MetricsReport report) {
        PushMetrics message = new PushMetrics(report, PUSHER.ref(), DIRECTORY.ref(), Readings.NONE);
        int bytes = SERIALIZATION.serialize(message).get().length;
        assertThat(bytes)
                .as("bytes of a part with %d rows", report.load().rows())
                .isLessThan(FRAME_BYTES);
        assertThat(bytes).as("bytes against the limit given").isLessThanOrEqualTo(SimulatedProcess.MAX_PART_BYTES);
    }
}
