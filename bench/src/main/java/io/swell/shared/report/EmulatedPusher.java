package io.swell.shared.report;

import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * The {@link ProcessReports} of an emulated process, whose reports a bench may also force, stop and begin again. The caller must do what a
 * {@code MetricsPusherActor} does, with a timer of its own.
 */
public final class EmulatedPusher {

    private final Duration interval;
    private final ProcessReports reports;
    private OptionalLong firstNanos = OptionalLong.empty();
    private RoutingState routing = RoutingState.NONE;
    private boolean isInFlight;

    public EmulatedPusher(ProcessId process, MetricsPusherSettings settings, long nowNanos) {
        this.interval = settings.interval();
        this.reports = new ProcessReports(process, settings, nowNanos);
    }

    /** Makes no report urgent. */
    public void register(HandleId handle, LoadMeter meter) {
        reports.meters().register(handle, meter);
    }

    public boolean isInFlight() {
        return isInFlight;
    }

    /** Makes the next report due after this share of the interval, from 0 to 1. */
    public void begin(long nowNanos, double jitter) {
        firstNanos = OptionalLong.of(nowNanos + (long) (interval.toNanos() * jitter));
    }

    /** Time until the next report is due, or the one in flight counts as lost; 0 if it is time now. */
    public long waitNanos(long nowNanos) {
        return Math.max(0, firstNanos.orElseGet(reports::dueNanos) - nowNanos);
    }

    /** Makes the next report urgent. */
    public void want() {
        reports.hurry();
    }

    public List<MetricsReport> collect(boolean urgent, long nowNanos) {
        if (urgent) {
            want();
        }
        firstNanos = OptionalLong.empty();
        isInFlight = true;
        return reports.collect(nowNanos);
    }

    /** Returns whether that ends the report in flight. */
    public boolean acknowledge(Term term, long sequence, Duration nextInterval) {
        return endsFlight(reports.acknowledged(term, sequence, nextInterval));
    }

    /** Returns whether a snapshot is due. */
    public boolean startOver(Term term, long sequence, Duration nextInterval) {
        return endsFlight(reports.snapshotNeeded(term, sequence, nextInterval));
    }

    private boolean endsFlight(boolean ends) {
        isInFlight &= !ends;
        return ends;
    }

    /** Like a directory, it ignores an update that is sent again. */
    public void routed(Term term, long version) {
        if (!term.equals(routing.term()) || version > routing.version()) {
            routing = new RoutingState(term, version);
            reports.noteRouting(term, version);
        }
    }
}
