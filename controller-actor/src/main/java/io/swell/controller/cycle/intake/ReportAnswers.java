package io.swell.controller.cycle.intake;

import akka.actor.typed.ActorRef;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.workers.BacklogOffers;
import io.swell.controller.load.ClusterLoad;
import io.swell.controller.load.Receipt;
import io.swell.controller.load.Reporters;
import io.swell.controller.load.pace.ReportPace;
import io.swell.controller.load.pace.ReportRounds;
import io.swell.controller.load.pace.RoundAttendance;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Acknowledges load reports, with the time until the next one. A report that came in its round is acknowledged together
 * with the others of the round; see {@link io.swell.controller.load.pace.ReportRounds}.
 */
public final class ReportAnswers {

    private record Answer(ActorRef<PusherCommand> pusher, PusherCommand message) {}

    private final Term term;
    private final ClusterLoad load;
    private final ReportPace pace;
    private final BacklogOffers backlogs;
    private final Logger log;
    private final List<Answer> answers = new ArrayList<>();
    private final RoundAttendance attendance = new RoundAttendance();
    private @Nullable Reporters expected;
    private long expectedIntervalMicros;

    public ReportAnswers(ControllerState state, BacklogOffers backlogs, Logger log) {
        this.backlogs = backlogs;
        this.term = state.term();
        this.load = state.autoscaler().load();
        this.pace = state.pace();
        this.log = log;
    }

    /** Whether other reports of the same round are expected: then the acknowledgement waits for {@link #send}. */
    public boolean add(PushMetrics message, Receipt receipt, long nowMicros) {
        MetricsReport report = message.report();
        updateExpected();
        switch (receipt) {
            case Receipt.Held held -> {
                Duration wait = untilNext(report, nowMicros);
                answers.add(new Answer(
                        message.pusher(),
                        new PusherCommand.ReportAcknowledged(term, held.sequence(), wait, backlogs.answer(report))));
            }
            case Receipt.BaseMissing missing -> {
                Duration wait = untilNext(report, nowMicros);
                answers.add(
                        new Answer(message.pusher(), new PusherCommand.SnapshotNeeded(term, missing.sequence(), wait)));
            }
            case Receipt.Unreadable unreadable -> {
                log.warn(
                        "Ignored a load report that cannot be read; the process will send another. process={} sequence={}"
                                + " rule={}",
                        report.process(),
                        report.sequence(),
                        unreadable.why());
            }
            case Receipt.Partial _, Receipt.Outdated _, Receipt.Stranger _ -> {}
        }
        boolean mayWait = isInRound(report, nowMicros) && othersAreToCome(report, receipt);
        if (!mayWait) {
            send();
        }
        return mayWait;
    }

    /** Sends the acknowledgements that wait. */
    public void send() {
        for (Answer answer : answers) {
            answer.pusher().tell(answer.message());
        }
        answers.clear();
    }

    /** Stops waiting for processes of the round that have not reported. */
    public void roundIsOver() {
        attendance.over();
    }

    @SuppressWarnings("ReferenceEquality") // equal counts may be of other processes
    private void updateExpected() {
        Reporters reporters = load.reporters();
        if (reporters != expected || pace.intervalMicros() != expectedIntervalMicros) {
            expected = reporters;
            expectedIntervalMicros = pace.intervalMicros();
            attendance.expect(load.reporting(), ReportRounds.count(reporters.known(), expectedIntervalMicros));
        }
    }

    private boolean isInRound(MetricsReport report, long nowMicros) {
        return !report.urgent()
                && ReportRounds.isInRound(
                        report.process().hashCode(), load.reporters().known(), pace.intervalMicros(), nowMicros);
    }

    /** Whether reports of other processes in the round, or other parts of this report, are still missing. */
    private boolean othersAreToCome(MetricsReport report, Receipt receipt) {
        return receipt instanceof Receipt.Partial
                || (receipt instanceof Receipt.Held
                        && !attendance.attend(report.process().hashCode()));
    }

    private Duration untilNext(MetricsReport report, long nowMicros) {
        int reporting = load.reporters().known();
        return ReportRounds.untilNext(report.process().hashCode(), reporting, pace.intervalMicros(), nowMicros);
    }
}
