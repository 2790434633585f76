package io.swell.shared.report;

import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.List;

/**
 * The state of an emulated process's {@code MetricsPusherActor}: its meters, its {@link ReportSession} and its {@link
 * PushSchedule}. The caller must do what that actor does, in the same order, with a timer of its own.
 */
public final class EmulatedPusher {

    private final MetricsPusherSettings settings;
    private final ProcessMeters load = new ProcessMeters();
    private final ReportSession session;
    private PushSchedule schedule;
    private RoutingState routing = RoutingState.NONE;

    public EmulatedPusher(ProcessId process, MetricsPusherSettings settings, long nowNanos) {
        this.settings = settings;
        this.session = new ReportSession(process, settings.maxPartBytes(), settings.urgentGrowthFactor());
        this.schedule = new PushSchedule(settings, nowNanos);
    }

    public void register(HandleId handle, LoadMeter meter) {
        load.register(handle, meter);
    }

    public boolean isInFlight() {
        return session.isInFlight();
    }

    /**
     * Starts the schedule again, as in a process that has just started.
     *
     * @param jitter when the first report is due, as a share of the interval from 0 to 1
     */
    public void begin(long nowNanos, double jitter) {
        schedule = new PushSchedule(
                settings, nowNanos + (long) (settings.interval().toNanos() * jitter));
    }

    /** Time until the next report is due, or the one in flight counts as lost; 0 if it is time now. */
    public long waitNanos(long nowNanos) {
        return Math.max(0, schedule.dueNanos(session.isInFlight()) - nowNanos);
    }

    /** Makes the next report urgent. */
    public void want() {
        schedule.want();
    }

    public void grant(Duration interval) {
        schedule.grant(interval);
    }

    /** Makes the next report as a {@code MetricsPusherActor} does. */
    public List<MetricsReport> collect(boolean urgent, long nowNanos) {
        List<MetricsReport> parts = session.collect(load, routing, urgent || schedule.isUrgent(), nowNanos);

        schedule.sent(nowNanos);
        return parts;
    }

    public boolean acknowledge(Term term, long sequence) {
        if (session.isLate(term, sequence)) {
            schedule.acknowledgedLate();
        }
        return session.acknowledge(term, sequence);
    }

    public boolean startOver(Term term, long sequence) {
        return session.startOver(term, sequence);
    }

    public void giveUp() {
        session.giveUp();
    }

    public void routed(Term term, long version) {
        routing = new RoutingState(term, version);
    }
}
