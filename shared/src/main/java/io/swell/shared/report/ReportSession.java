package io.swell.shared.report;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadSum;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows what the controller has of this process, and makes the next report that brings it up to date.
 *
 * <p>A report builds on the last acknowledged one, its base. It contains each deployment whose extrapolation from the
 * base is wrong, and each that was in a report since the base: the controller may have that report although its
 * acknowledgement was lost. So a controller that has the base, or any later report, is up to date after this one,
 * even if messages were lost, repeated or late.
 *
 * <p>At most one report is in flight. If it is not acknowledged in time, the next one builds on the same base. A late
 * answer still counts, or a controller that is behind would get nothing but snapshots, which cost it most.
 */
final class ReportSession {

    /** Least number of deployments without handles for which a snapshot is sent. */
    private static final int FEWEST_FORGOTTEN = 1_000;

    /** Highest number that the controller accepts. */
    private static final int MOST_NUMBERS = 100_000;

    private final ProcessId process;
    private final ReportParts parts;
    private final double urgentGrowthFactor;
    private final List<ReportedRow> rows = new ArrayList<>();
    private final LoadSum current = new LoadSum();

    private Term term = Term.NONE;
    private long sequence;
    private long acknowledged = MetricsReport.SNAPSHOT;
    private long inFlight;

    /** Answers up to this sequence are void: a later report was acknowledged, or the reports have begun anew since. */
    private long settled;

    /** Deployments without handles that did not change in the last report. */
    private int idle;

    ReportSession(ProcessId process, int maxPartBytes, double urgentGrowthFactor) {
        this.urgentGrowthFactor = urgentGrowthFactor;
        this.process = process;
        this.parts = new ReportParts(maxPartBytes);
    }

    boolean isInFlight() {
        return inFlight != 0;
    }

    /** Makes the report that brings the controller up to date, in its parts. It replaces the one in flight. */
    List<MetricsReport> collect(ProcessMeters load, RoutingState routing, boolean urgent, long nowNanos) {
        long nowMicros = Math.floorDiv(nowNanos, 1_000L);
        forgetIdle(load, nowNanos);
        sequence++;
        idle = 0;
        int namesKnown = 0;
        List<ReportedRow> changed = new ArrayList<>();
        for (DeploymentMeters meters : load.deployments()) {
            ReportedRow row = rowOf(meters);
            if (acknowledged == MetricsReport.SNAPSHOT) {
                row.nameAnew();
            }
            namesKnown += row.isNamedIn(acknowledged) ? 1 : 0;
            boolean mayHaveChanged = meters.takeChanged() || !row.isAtRest(acknowledged);
            if (mayHaveChanged && update(row, meters, nowNanos)) {
                changed.add(row);
            } else if (meters.handles() == 0) {
                idle++;
            }
        }
        inFlight = sequence;
        return parts.split(
                new ReportParts.Header(process, sequence, acknowledged, nowMicros, routing, urgent),
                changed,
                namesKnown);
    }

    /** Puts these deployments into the next report even if their counts have stood still, which shows that their messages still wait. */
    void include(Collection<DeploymentMeters> deployments) {
        deployments.stream()
                .filter(this::hasRow)
                .forEach(meters -> rowOf(meters).sendAgain());
    }

    private boolean hasRow(DeploymentMeters meters) {
        return meters.number() != DeploymentMeters.UNNUMBERED && meters.number() < rows.size();
    }

    /** Whether the controller has all that was sent, including the names of these deployments. */
    boolean hasBaseFor(Collection<DeploymentMeters> deployments) {
        return !isInFlight()
                && acknowledged != MetricsReport.SNAPSHOT
                && deployments.stream().allMatch(this::hasRow);
    }

    /** Makes a report of these deployments alone, for which it {@link #hasBaseFor has a base}. */
    List<MetricsReport> collectOnly(Collection<DeploymentMeters> deployments, RoutingState routing, long nowNanos) {
        inFlight = ++sequence;
        List<ReportedRow> changed = new ArrayList<>();
        for (DeploymentMeters meters : deployments) {
            update(rowOf(meters), meters, nowNanos);
            changed.add(rowOf(meters));
        }
        changed.sort(Comparator.comparingInt(ReportedRow::number));
        return parts.split(
                new ReportParts.Header(process, sequence, acknowledged, Math.floorDiv(nowNanos, 1_000L), routing, true),
                changed,
                rows.size());
    }

    /** Reads the meters, sets the load at which they make a report urgent, and returns whether the row must be sent. */
    private boolean update(ReportedRow row, DeploymentMeters meters, long nowNanos) {
        long nowMicros = Math.floorDiv(nowNanos, 1_000L);
        meters.read(current, nowNanos);
        meters.watchGrowth(urgentGrowthFactor);
        if (!row.mustBeSent(current, meters.handles(), nowMicros, acknowledged)) {
            return false;
        }
        row.sent(current.snapshot(), meters.handles(), nowMicros, sequence);
        return true;
    }

    /**
     * Removes deployments without handles once they are about half of all, or numbers run out, and the controller knows
     * their last counts. The next report is a snapshot with new numbers; the controller removes the deployments that it
     * does not name.
     */
    private void forgetIdle(ProcessMeters load, long nowNanos) {
        int worthIt = Math.max(FEWEST_FORGOTTEN, Math.min(rows.size(), MOST_NUMBERS - rows.size()) / 2);
        if (acknowledged == MetricsReport.SNAPSHOT || idle < worthIt) {
            return;
        }
        long nowMicros = Math.floorDiv(nowNanos, 1_000L);
        List<DeploymentMeters> gone = load.deployments().stream()
                .filter(meters -> meters.number() < rows.size() && meters.handles() == 0 && meters.isSampled())
                .filter(meters -> !rows.get(meters.number())
                        .mustBeSent(meters.read(current, nowNanos), 0, nowMicros, acknowledged))
                .toList();
        if (gone.size() >= worthIt) {
            Set<DeploymentId> ids = gone.stream().map(DeploymentMeters::id).collect(Collectors.toSet());
            rows.removeIf(row -> ids.contains(row.id()));
            for (int number = 0; number < rows.size(); number++) {
                rows.get(number).number(number);
            }
            load.forget(gone);
            beginAnew();
        }
    }

    private void beginAnew() {
        acknowledged = MetricsReport.SNAPSHOT;
        settled = sequence;
    }

    /** Takes an acknowledgement, and returns whether its report is the new base. A later report stays in flight. */
    boolean acknowledge(Term from, long answered) {
        if (!accept(from, answered)) {
            return false;
        }
        acknowledged = answered;
        settled = answered;
        inFlight = answered == inFlight ? 0 : inFlight;
        return true;
    }

    /** Takes a request for a snapshot, and returns whether it counts. Of those for a row of reports, only the first does. */
    boolean startOver(Term from, long answered) {
        if (!accept(from, answered)) {
            return false;
        }
        beginAnew();
        inFlight = 0;
        return true;
    }

    /** The deployment's ongoing requests in the last report; 0 if it was never reported. */
    int lastSentOngoing(DeploymentMeters meters) {
        return hasRow(meters) ? rowOf(meters).lastSentOngoing() : 0;
    }

    private boolean accept(Term from, long answered) {
        if (from.isBefore(term)) {
            return false;
        }
        term = from;
        return settled < answered && answered <= sequence;
    }

    private ReportedRow rowOf(DeploymentMeters meters) {
        if (meters.number() == rows.size()) {
            rows.add(new ReportedRow(meters.id(), meters.number()));
        }
        return rows.get(meters.number());
    }
}
