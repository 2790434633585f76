package io.swell.simulator.swell;

import io.swell.controller.load.ClusterLoad;
import io.swell.controller.load.Receipt;
import io.swell.controller.load.pace.ReportRounds;
import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.report.DeploymentMeters;
import io.swell.shared.report.ProcessReports;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Simulates the load reports of one process to the controller, without losses and delays. {@link ProcessReports} and
 * {@link ReportRounds} are the same as in a cluster.
 */
final class SimulatedPusher {

    static final ProcessId PROCESS = new ProcessId("simulated:1", 1);

    private final Map<DeploymentId, LoadMeter> meters = new HashMap<>();
    /** Each handle notices only its own load, so several of them notice a burst later than one would. */
    private final long smallestEdge;

    private final ProcessReports reports;
    private final long intervalMicros;
    private final long phaseMicros;
    private long dueNanos;

    /**
     * Starts at time 0 with a new handle, so that the first report is due.
     *
     * @param handles for which the meter stands
     * @param phase of the controller's rounds, as a share of the interval
     */
    SimulatedPusher(
            DeploymentId deployment, LoadMeter meter, int handles, MetricsPusherSettings settings, double phase) {
        this(Map.of(deployment, meter), handles, settings, phase);
    }

    /** The same with handles for several deployments. */
    SimulatedPusher(Map<DeploymentId, LoadMeter> meters, int handles, MetricsPusherSettings settings, double phase) {
        this.meters.putAll(meters);
        this.smallestEdge = (long) handles * DeploymentMeters.SMALLEST_EDGE;
        this.intervalMicros = settings.interval().toNanos() / 1_000;
        this.phaseMicros = (long) (phase * intervalMicros);
        this.reports = new ProcessReports(PROCESS, settings, phaseMicros * 1_000);
        meters.forEach((deployment, meter) -> reports.register(new HandleId(deployment, 1), meter));
        schedule(0);
    }

    /** When the next report is due, in seconds. */
    double dueAt() {
        return dueNanos / 1e9;
    }

    /** A request waits. As in a handle, this makes a report urgent if no replica runs or the load has grown much. */
    void mustWait(DeploymentId deployment, double now, int running) {
        LoadMeter meter = meter(deployment);
        if (running == 0 || (meter.isPastEdge() && meter.ongoing() > smallestEdge)) {
            hurry(deployment, now);
        }
    }

    /** Messages wait for a router's actors. */
    void waitsForActors(DeploymentId deployment, double now) {
        if (reports.noteWaiting(deployment)) {
            schedule(nanos(now));
        }
    }

    /** Makes a report urgent, unless the controller knows the deployment's load. */
    void hurry(DeploymentId deployment, double now) {
        if (reports.noteUrgency(deployment, nanos(now))) {
            schedule(nanos(now));
        }
    }

    /** That of the deployment's handles. */
    LoadMeter meter(DeploymentId deployment) {
        return Objects.requireNonNull(meters.get(deployment));
    }

    /** Adds a further meter of one of its deployments. */
    void register(HandleId id, LoadMeter meter) {
        reports.register(id, meter);
    }

    void remove(HandleId id, double now) {
        reports.remove(id, nanos(now));
    }

    /** Sends the report that is due, and schedules the next one. */
    void push(double now, ClusterLoad load) {
        long nowNanos = nanos(now);
        long nowMicros = Math.round(now * 1e6);
        for (MetricsReport part : reports.collect(nowNanos)) {
            if (load.record(part, nowMicros).receipt() instanceof Receipt.Held held) {
                reports.acknowledged(Term.NONE, held.sequence(), untilNext(load, nowMicros));
            }
        }
        schedule(nowNanos);
    }

    private Duration untilNext(ClusterLoad load, long nowMicros) {
        int reporting = load.reporters().known();
        return ReportRounds.untilNext(PROCESS.hashCode(), reporting, intervalMicros, nowMicros - phaseMicros);
    }

    private void schedule(long nowNanos) {
        dueNanos = Math.max(nowNanos, reports.dueNanos());
    }

    static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
