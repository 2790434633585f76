package io.swell.controller.cycle.intake;

import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.HostBook;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.hosts.HostChanges.Reception;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.Term;
import java.util.Optional;

/**
 * Takes in reports of replica hosts and acknowledges each. Reports of a host that is no known member are ignored; it
 * repeats them until it is known or has left.
 */
public final class HostIntake {

    private final Term term;
    private final HostBook hosts;
    private final ReplicaFleet fleet;
    private final Autoscaler autoscaler;
    private final StatusBoard status;

    public HostIntake(ControllerState state) {
        this.term = state.term();
        this.hosts = state.hosts();
        this.fleet = state.fleet();
        this.autoscaler = state.autoscaler();
        this.status = state.status();
    }

    /** Whether this part completed the host's report, which was then acknowledged. */
    public boolean take(HostReport part, long nowMicros) {
        Optional<HostReport> whole = fleet.isHost(part.process()) ? hosts.whole(part) : Optional.empty();
        whole.ifPresent(report -> takeWhole(report, nowMicros));
        return whole.isPresent();
    }

    private void takeWhole(HostReport report, long nowMicros) {
        status.countHostReport();
        Reception reception = fleet.hostReported(hosts.changes(report), nowMicros);
        if (reception == Reception.NEWS) {
            hosts.file(report);
            fleet.localPoolsReported(
                    report.process(), report.localPools(), report.handlers().isPresent());
        }
        long held = reception == Reception.BASELESS ? HostReport.EVERYTHING : report.sequence();
        report.host().tell(new HostCommand.ReportReceived(term, held));
    }

    /** Whether the sender is a known host. */
    public boolean take(HostMetrics message) {
        boolean isHost = fleet.isHost(message.process());
        if (isHost) {
            autoscaler.metrics().record(message);
            message.use().ifPresent(use -> fleet.hostUsed(message.process(), use));
        }
        return isHost;
    }
}
