package io.swell.shared.report;

import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The load reports of one process. {@link ReportSession} decides what they contain, {@link PushSchedule} when they are
 * sent.
 *
 * <p>The caller sends the result of {@link #collect} when {@link #dueNanos} is reached, and passes on the controller's
 * answers. Times are those of the meters' clock. Methods that return a {@code boolean} say whether the next report may
 * be due sooner than before.
 */
public final class ProcessReports {

    private final MetricsPusherSettings settings;
    private final ProcessMeters meters = new ProcessMeters();
    private final ReportSession session;
    private final PushSchedule schedule;
    private final Set<DeploymentMeters> waiting = new HashSet<>();
    private RoutingState routing = RoutingState.NONE;
    private long shortSequence;

    /**
     * Starts the reports.
     *
     * @param firstNanos when the first report is due, with a random part, so that many processes do not report at once
     */
    public ProcessReports(ProcessId process, MetricsPusherSettings settings, long firstNanos) {
        this.settings = settings;
        this.session = new ReportSession(process, settings.maxPartBytes(), settings.urgentGrowthFactor());
        this.schedule = new PushSchedule(settings, firstNanos);
    }

    /** Every meter that is reported. */
    public ProcessMeters meters() {
        return meters;
    }

    /**
     * Adds a handle. The first one of a deployment makes a report urgent, since the process needs the deployment's
     * routes.
     */
    public boolean register(HandleId handle, LoadMeter meter) {
        return meters.register(handle, meter) && hurry();
    }

    /** Removes a handle that has ended; its counts stay. */
    public void remove(HandleId handle, long nowNanos) {
        meters.remove(handle, nowNanos);
    }

    /**
     * A request waits, and its deployment has no replica or its load has grown much. Makes a report urgent unless the
     * controller knows it.
     */
    public boolean noteUrgency(DeploymentId deployment, long nowNanos) {
        DeploymentMeters of = meters.of(deployment);
        if (of == null) {
            return false;
        }
        int known = session.lastSentOngoing(of);
        if (schedule.isUrgent() || (known > 0 && !of.isWorthReading())) {
            return false;
        }
        int ongoing = of.read(nowNanos).ongoing();
        boolean isNews = known == 0 ? ongoing > 0 : ongoing > settings.urgentGrowthFactor() * known;
        return isNews && hurry();
    }

    /** A router's messages wait for further actors, so a short report with its deployment is due; see {@link QueueAlarm}. */
    public boolean noteWaiting(DeploymentId deployment) {
        DeploymentMeters of = meters.of(deployment);
        if (of == null) {
            return false;
        }
        waiting.add(of);
        schedule.wantShort();
        return true;
    }

    /**
     * Notes the latest routing update of the process. If it is the same as before, the process misses a later one and
     * reports soon.
     */
    public boolean noteRouting(Term term, long version) {
        RoutingState latest = new RoutingState(term, version);
        boolean isStuck = latest.equals(routing);
        routing = latest;
        return isStuck && hurry();
    }

    /** When the next report is due, or the one in flight counts as lost; may be in the past. */
    public long dueNanos() {
        return schedule.dueNanos(session.isInFlight());
    }

    /** Makes the report that is due, in its parts. It is in flight from now on; an earlier one counts as lost. */
    public List<MetricsReport> collect(long nowNanos) {
        boolean isUrgent = schedule.isUrgent() || !waiting.isEmpty();
        List<MetricsReport> parts;
        session.include(waiting);
        if (!waiting.isEmpty() && !schedule.isFullDue(nowNanos) && session.hasBaseFor(waiting)) {
            parts = session.collectOnly(waiting, routing, nowNanos);
            shortSequence = parts.getFirst().sequence();
            schedule.sentShort(nowNanos);
        } else {
            parts = session.collect(meters, routing, isUrgent, nowNanos);
            schedule.sent(nowNanos);
        }
        waiting.clear();
        return parts;
    }

    /** The controller acknowledged a report. If a later one is in flight, that one gets more time. */
    public boolean acknowledged(Term term, long sequence, Duration nextInterval) {
        if (!session.acknowledge(term, sequence)) {
            return false;
        }
        if (sequence != shortSequence) {
            schedule.grant(nextInterval);
            if (meters.confirmForgotten()) {
                schedule.want();
            }
        }
        if (session.isInFlight()) {
            schedule.waitLonger();
        }
        return !session.isInFlight();
    }

    /** The controller does not have the report's base: the next report is a snapshot and is sent soon. */
    public boolean snapshotNeeded(Term term, long sequence, Duration nextInterval) {
        if (!session.startOver(term, sequence)) {
            return false;
        }
        schedule.grant(nextInterval);
        schedule.waitLonger(); // a new controller has asked all processes
        return hurry();
    }

    /** No controller has got the earlier reports, and one listens from now on: the next report is due at once. */
    public void controllerHasBegun(long nowNanos) {
        schedule.skipWait(nowNanos);
    }

    /** Makes the next report urgent. */
    public boolean hurry() {
        schedule.want();
        return true;
    }
}
