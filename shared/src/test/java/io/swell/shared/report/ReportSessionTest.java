package io.swell.shared.report;

import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two deployments, number 0 and 1, with a handle each. Times are in milliseconds. */
class ReportSessionTest {

    private static final ProcessId PROCESS = new ProcessId("10.0.0.1:25520", 1);
    private static final HandleId FIRST = new HandleId(new DeploymentId("first"), 1);
    private static final HandleId SECOND = new HandleId(new DeploymentId("second"), 2);
    private static final HandleId THIRD = new HandleId(new DeploymentId("third"), 3);
    private static final Term TERM = new Term(2, 0);

    private final ReportSession session = new ReportSession(PROCESS, 65_536, 2);
    private final ProcessMeters load = new ProcessMeters();
    private final LoadMeter first = new LoadMeter(0);
    private final LoadMeter second = new LoadMeter(0);

    ReportSessionTest() {
        load.register(FIRST, first);
        load.register(SECOND, second);
    }

    @Test
    void beginsWithASnapshotThatNamesAllDeployments() {
        MetricsReport report = collect(0);

        assertThat(report.sequence()).isEqualTo(1);
        assertThat(report.isSnapshot()).isTrue();
        assertThat(report.names()).containsExactly("first", "second");
        assertThat(report.load().unpacked().deployment()).containsExactly(0, 1);
        assertThat(session.isInFlight()).isTrue();
    }

    @Test
    void reportsOnlyChangesSinceTheBase() {
        acknowledged(collect(0));
        first.queued(nanos(10));

        MetricsReport report = collect(20);

        assertThat(report.baseSequence()).isEqualTo(1);
        assertThat(report.names()).isEmpty();
        assertThat(report.load().unpacked().deployment()).containsExactly(0);
        assertThat(report.load().unpacked().column(QUEUED)).containsExactly(1);
        assertThat(report.load().unpacked().column(QUEUED_MICROS)).containsExactly(10_000);
    }

    @Test
    void aConstantLoadNeedsNoEntry() {
        first.queued(0);
        acknowledged(collect(0));

        assertThat(collect(5_000).isHeartbeat()).isTrue();
    }

    @Test
    void aRequestThatBeganAndEndedIsAChange() {
        acknowledged(collect(0));
        first.queued(nanos(1));
        first.failedInQueue(nanos(1));

        assertThat(collect(2).load().unpacked().column(FAILURES)).containsExactly(1);
    }

    @Test
    void aHandleThatReplacesAnotherWithAsManyWritesIsAChange() {
        first.rejected(0);
        acknowledged(collect(0));
        acknowledged(collect(1));
        LoadMeter next = new LoadMeter(nanos(2));
        next.queued(nanos(2));
        load.remove(FIRST, nanos(2));
        load.register(new HandleId(FIRST.deployment(), 4), next);

        assertThat(collect(3).load().unpacked().column(QUEUED)).containsExactly(1);
    }

    @Test
    void anIdleDeploymentIsSentAgainAfterALostReport() {
        acknowledged(collect(0));
        first.queued(nanos(1));
        first.failedInQueue(nanos(1));
        collect(2);

        assertThat(collect(3).load().unpacked().column(FAILURES)).containsExactly(1);
    }

    @Test
    void theLoadThatMakesAReportUrgentFallsWhenADeploymentBecomesIdle() {
        first.backlog(0, 100, 100, 0);
        acknowledged(collect(0));
        first.backlog(nanos(1), 0, 0, 0);
        acknowledged(collect(2));
        acknowledged(collect(3));

        first.backlog(nanos(4), 17, 17, 0);

        assertThat(first.isPastEdge()).isTrue();
    }

    @Test
    void aRemovedHandleIsAChange() {
        acknowledged(collect(0));
        load.remove(SECOND, nanos(1));

        MetricsReport report = collect(2);

        assertThat(report.load().unpacked().deployment()).containsExactly(1);
        assertThat(report.load().unpacked().handles()).containsExactly(0);
    }

    @Test
    void entriesOfALostReportAreSentAgainEvenIfTheyMatchTheBase() {
        acknowledged(collect(0));
        first.queued(nanos(1));
        collect(2);
        first.failedInQueue(nanos(2));

        MetricsReport next = collect(3);

        // The controller may have received report 2 after all, and would keep counting the request.
        assertThat(next.baseSequence()).isEqualTo(1);
        assertThat(next.load().unpacked().deployment()).containsExactly(0);
        assertThat(next.load().unpacked().column(QUEUED)).containsExactly(0);
    }

    @Test
    void namesAreRepeatedUntilTheyAreAcknowledged() {
        acknowledged(collect(0));
        load.register(THIRD, new LoadMeter(0));
        assertThat(collect(1).names()).containsExactly("third");

        MetricsReport again = collect(2);
        assertThat(again.firstName()).isEqualTo(2);
        assertThat(again.names()).containsExactly("third");
        acknowledged(again);

        assertThat(collect(3).names()).isEmpty();
    }

    @Test
    void aRequestedSnapshotIsComplete() {
        acknowledged(collect(0));
        collect(1);
        assertThat(session.startOver(TERM, 2)).isTrue();

        MetricsReport report = collect(2);

        assertThat(report.isSnapshot()).isTrue();
        assertThat(report.names()).containsExactly("first", "second");
        assertThat(report.load().rows()).isEqualTo(2);
    }

    @Test
    void aLateAcknowledgementEndsTheSnapshots() {
        collect(0);
        collect(1);

        assertThat(session.acknowledge(TERM, 1)).isTrue();

        assertThat(session.isInFlight()).isTrue();
        assertThat(collect(2).baseSequence()).isEqualTo(1);
    }

    @Test
    void namesAreRepeatedUntilTheLastSnapshotOrALaterReportIsAcknowledged() {
        collect(0);
        collect(1);

        session.acknowledge(TERM, 1);
        assertThat(collect(2).names()).containsExactly("first", "second");

        session.acknowledge(TERM, 2);
        assertThat(collect(3).names()).isEmpty();
    }

    @Test
    void severalLateRequestsCauseOneSnapshot() {
        acknowledged(collect(0));
        collect(1);
        collect(2);

        assertThat(session.startOver(TERM, 2)).isTrue();
        assertThat(collect(3).isSnapshot()).isTrue();

        assertThat(session.startOver(TERM, 3)).isFalse();
        assertThat(session.acknowledge(TERM, 3)).isFalse();
        assertThat(session.isInFlight()).isTrue();
    }

    @Test
    void ignoresAnswersThatAreRepeatedOvertakenOrForNoReport() {
        collect(0);
        acknowledged(collect(1));

        for (long sequence = 1; sequence <= 3; sequence++) {
            assertThat(session.acknowledge(TERM, sequence)).isFalse();
            assertThat(session.startOver(TERM, sequence)).isFalse();
        }
    }

    @Test
    void ignoresAnswersOfAReplacedController() {
        collect(0);
        assertThat(session.acknowledge(TERM, 1)).isTrue();
        collect(1);

        assertThat(session.acknowledge(new Term(1, 9), 2)).isFalse();
        assertThat(session.startOver(new Term(1, 9), 2)).isFalse();

        assertThat(session.isInFlight()).isTrue();
        assertThat(session.acknowledge(new Term(3, 0), 2)).isTrue();
    }

    @Test
    void knowsTheLastReportedLoadOfADeployment() {
        first.queued(0);
        DeploymentMeters meters = load.deployments().get(0);
        assertThat(session.lastSentOngoing(meters)).isZero();

        collect(0);
        first.queued(0);

        assertThat(session.lastSentOngoing(meters)).isEqualTo(1);
    }

    @Test
    void aReportHasTheRoutingVersionAndWhetherItIsUrgent() {
        List<MetricsReport> parts = session.collect(load, new RoutingState(TERM, 17), true, nanos(5));

        assertThat(parts).singleElement().satisfies(report -> {
            assertThat(report.routingTerm()).isEqualTo(TERM);
            assertThat(report.routingVersion()).isEqualTo(17);
            assertThat(report.urgent()).isTrue();
            assertThat(report.processMicros()).isEqualTo(5_000);
            assertThat(report.process()).isEqualTo(PROCESS);
        });
    }

    @Test
    void partsOfAReportAreAcknowledgedTogether() {
        ReportSession small = new ReportSession(PROCESS, 4_096, 2);
        for (int i = 0; i < 1_000; i++) {
            load.register(new HandleId(new DeploymentId("d" + i), 10 + i), new LoadMeter(0));
        }
        List<MetricsReport> parts = small.collect(load, RoutingState.NONE, false, 0);

        assertThat(parts).hasSizeGreaterThan(1);
        assertThat(small.acknowledge(TERM, 1)).isTrue();
        MetricsReport next = small.collect(load, RoutingState.NONE, false, 0).get(0);
        assertThat(next.isHeartbeat()).as(Arrays.toString(next.names())).isTrue();
    }

    private MetricsReport collect(long millis) {
        List<MetricsReport> parts = session.collect(load, RoutingState.NONE, false, nanos(millis));
        assertThat(parts).hasSize(1);
        return parts.get(0);
    }

    private void acknowledged(MetricsReport report) {
        assertThat(session.acknowledge(TERM, report.sequence())).isTrue();
    }

    private static long nanos(long millis) {
        return millis * 1_000_000;
    }
}
