package io.swell.controller;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaCounts;
import io.swell.controller.history.ArrivalPeriods;
import io.swell.controller.history.ClusterSample;
import io.swell.controller.history.DeploymentSample;
import io.swell.controller.history.DeploymentSample.Levels;
import io.swell.controller.history.DeploymentSample.Requests;
import io.swell.controller.history.HistoryActor.DeploymentsChanged;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.Reporters;
import io.swell.controller.slots.CallUse;
import io.swell.controller.slots.Capacity;
import io.swell.controller.slots.ServerNodes;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the history for the live page: every two seconds it publishes which deployments changed, on the event stream of its process.
 * Subscribers work on threads of their own. It never wakes the controller, and costs nothing while no deployment changes.
 */
final class HistoryWriter {

    private static final long INTERVAL_MICROS = 2_000_000;

    /** What was last published of a deployment, and its load when it was last read. */
    private static final class Published {
        final DeploymentId deployment;
        final DeploymentLoad load;
        Requests requests;

        /** The counter at the end of the last of the {@link ArrivalPeriods}. */
        long arrivals;

        @Nullable
        Levels levels;

        private long readMicros;
        private long integralMicros;
        private int ongoing;

        Published(DeploymentLoad load, long nowMicros) {
            this.deployment = load.id();
            this.load = load;
            this.requests = counted(load);
            this.arrivals = load.arrivals();
            read(nowMicros);
        }

        void read(long nowMicros) {
            readMicros = nowMicros;
            integralMicros = load.integralMicros(nowMicros);
            ongoing = load.ongoing();
        }

        /** Mean of ongoing requests between two instants. No report has changed the load from its reading to the first. */
        double meanOngoing(long fromMicros, long toMicros) {
            long integralThen = integralMicros + ongoing * (fromMicros - readMicros);
            return Math.max(0, (double) (load.integralMicros(toMicros) - integralThen) / (toMicros - fromMicros));
        }
    }

    private final ActorSystem<?> system;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final StatusBoard status;
    private final long wallOffsetMicros;
    private final ArrivalPeriods periods;
    private final List<ClusterSample.Arrivals> arrivals = new ArrayList<>();
    private List<Published> deployments = List.of();
    private List<DeploymentId> deployed = List.of();
    private long publishedMicros;

    /** Whether a deployment was last published with CPU use, which ends without a load report. */
    private boolean usesCpu;
    /** {@link StatusBoard#news} at the last reading of all deployments. */
    private long readNews = -1;

    /** The same when arrivals were last counted. */
    private long countedNews = -1;
    /** The same of the processes with load: that of one that is gone ends without a message. */
    private @Nullable Reporters readReporters;

    /** @param wallOffsetMicros microseconds since 1970 less those of monotonic time */
    HistoryWriter(ActorSystem<?> system, ControllerState state, long wallOffsetMicros, long nowMicros) {
        this.system = system;
        this.autoscaler = state.autoscaler();
        this.fleet = state.fleet();
        this.specs = state.specs();
        this.status = state.status();
        this.wallOffsetMicros = wallOffsetMicros;
        this.publishedMicros = nowMicros;
        this.periods = new ArrivalPeriods(wallOffsetMicros, nowMicros);
        followDeployments(nowMicros);
    }

    @SuppressWarnings("ReferenceEquality") // specs has another list after a deployment was added or removed
    private void followDeployments(long nowMicros) {
        if (specs.inOrder() == deployed) {
            return;
        }
        deployed = specs.inOrder();
        Map<DeploymentLoad, Published> known = new HashMap<>();
        deployments.forEach(each -> known.put(each.load, each));
        List<Published> present = new ArrayList<>(deployed.size());
        for (DeploymentId deployment : deployed) {
            present.add(
                    known.computeIfAbsent(autoscaler.load().load(deployment), load -> new Published(load, nowMicros)));
        }
        deployments = present;
        system.eventStream().tell(new EventStream.Publish<>(new DeploymentsChanged(Set.copyOf(deployed))));
    }

    /** To be called after each turn. */
    void write(long nowMicros) {
        if (periods.endsAt(nowMicros)) {
            countArrivals(autoscaler.load().oldestReportMicros(nowMicros));
        }
        if (nowMicros - publishedMicros < INTERVAL_MICROS || !fleet.isComplete()) {
            return;
        }
        followDeployments(nowMicros);
        List<DeploymentSample> changed = new ArrayList<>();
        Reporters reporters = autoscaler.load().reporters();
        if (status.news() != readNews || usesCpu || !reporters.equals(readReporters)) {
            readNews = status.news();
            readReporters = reporters;
            usesCpu = false;
            for (Published each : deployments) {
                addIfChanged(each, nowMicros, changed);
            }
        }
        ClusterSample sample = new ClusterSample(
                wallMillis(publishedMicros),
                wallMillis(nowMicros),
                changed,
                List.copyOf(arrivals),
                fleet.takeColdStarts());
        arrivals.clear();
        publishedMicros = nowMicros;
        system.eventStream().tell(new EventStream.Publish<>(sample));
    }

    private void countArrivals(long reportedMicros) {
        if (!periods.endsAt(reportedMicros)) {
            return;
        }
        long fromMillis = periods.endMillis();
        periods.end(reportedMicros);
        if (status.news() == countedNews) {
            return;
        }
        countedNews = status.news();
        for (Published each : deployments) {
            long requests = each.load.arrivals() - each.arrivals;
            if (requests > 0) {
                each.arrivals += requests;
                arrivals.add(new ClusterSample.Arrivals(
                        each.deployment, fromMillis, periods.endMillis(), requests, each.load.handles()));
            }
        }
    }

    private void addIfChanged(Published last, long nowMicros, List<DeploymentSample> changed) {
        DeploymentLoad load = last.load;
        ReplicaCounts replicas = fleet.counts(last.deployment);
        DeploymentScaler scaler = autoscaler.of(last.deployment);
        Capacity slots = scaler.slots();
        Requests requests = counted(load);
        Levels levels = new Levels(
                load.ongoing(),
                load.queued(),
                scaler.target(),
                slots instanceof ServerNodes ? fleet.of(last.deployment).running() : replicas.running(),
                replicas.starting(),
                replicas.draining(),
                slots.present(),
                requests.equals(last.requests) && load.ongoing() == 0 ? CallUse.NONE : slots.use());
        if (!levels.equals(last.levels) || !requests.equals(last.requests)) {
            double ongoing = last.meanOngoing(publishedMicros, nowMicros);
            changed.add(new DeploymentSample(last.deployment, requests.since(last.requests), ongoing, levels));
            last.levels = levels;
            last.requests = requests;
        }
        usesCpu |= levels.use().cpu() > 0;
        last.read(nowMicros);
    }

    private static Requests counted(DeploymentLoad load) {
        DeploymentLoad.Counters counters = load.counters();
        return new Requests(counters.arrivals(), counters.failures(), counters.rejections(), counters.lateWaits());
    }

    private long wallMillis(long micros) {
        return Math.floorDiv(wallOffsetMicros + micros, 1_000);
    }
}
