package io.swell.controller.cycle.cluster;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaCounts;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.Reporters;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.Capacity;
import io.swell.controller.load.slots.ServerNodes;
import io.swell.controller.status.StatusBoard;
import io.swell.controller.status.history.ArrivalPeriods;
import io.swell.controller.status.history.ClusterSample;
import io.swell.controller.status.history.DeploymentSample;
import io.swell.controller.status.history.DeploymentSample.Levels;
import io.swell.controller.status.history.DeploymentSample.Requests;
import io.swell.controller.status.history.DeploymentSample.Work;
import io.swell.controller.status.history.HistoryActor.DeploymentsChanged;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the history for the live page: every two seconds it publishes which deployments changed, on the event stream of its process.
 * Subscribers work on threads of their own. It never wakes the controller, and reads only the deployments that were reported or use CPU,
 * unless replicas or members have changed.
 */
public final class HistoryWriter {

    private static final long INTERVAL_MICROS = 2_000_000;

    /** What was last published of a deployment, and its load when it was last read. */
    private static final class Published {
        final DeploymentId deployment;
        final DeploymentLoad load;
        DeploymentScaler scaler;
        Requests requests;
        Work work;
        ReplicaCounts replicas = ReplicaCounts.NONE;

        /** The counter at the end of the last of the {@link ArrivalPeriods}. */
        long arrivals;

        @Nullable
        Levels levels;

        private long readMicros;
        private long integralMicros;
        private int ongoing;

        Published(DeploymentLoad load, DeploymentScaler scaler, long nowMicros) {
            this.deployment = load.id();
            this.load = load;
            this.scaler = scaler;
            this.requests = counted(load);
            this.work = new Work(load.answers(), load.workedMicros());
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

    /** By ordinal; null where no deployment has it. */
    private @Nullable Published[] deployments = {};

    private final Map<DeploymentId, Integer> ordinals = new HashMap<>();
    private List<DeploymentId> deployed = List.of();
    private long publishedMicros;

    /** Ordinals of the deployments that may have changed since the last sample. */
    private BitSet unread = new BitSet();

    /** Those that were reported since arrivals were last counted. */
    private final BitSet uncounted = new BitSet();

    /** {@link StatusBoard#replicaNews} at the last reading of all deployments. */
    private long readNews = -1;

    /** The same of the processes with load: that of one that is gone ends without a message. */
    private @Nullable Reporters readReporters;

    /** @param wallOffsetMicros microseconds since 1970 less those of monotonic time */
    public HistoryWriter(ActorSystem<?> system, ControllerState state, long wallOffsetMicros, long nowMicros) {
        this.system = system;
        this.autoscaler = state.autoscaler();
        this.fleet = state.fleet();
        this.specs = state.specs();
        this.status = state.status();
        this.wallOffsetMicros = wallOffsetMicros;
        this.publishedMicros = nowMicros;
        this.periods = new ArrivalPeriods(wallOffsetMicros, nowMicros);
    }

    /** Walks through both sorted lists, so that only the differences are looked up. */
    @SuppressWarnings("ReferenceEquality") // specs has another list after a deployment was added or removed
    private void followDeployments(long nowMicros) {
        List<DeploymentId> before = deployed;
        deployed = specs.inOrder();
        if (deployed == before) {
            return;
        }
        boolean hasLost = before.isEmpty(); // the history may have those of an earlier controller
        List<DeploymentId> added = new ArrayList<>();
        int next = 0;
        for (DeploymentId id : deployed) {
            while (next < before.size()
                    && before.get(next) != id
                    && before.get(next).compareTo(id) <= 0) {
                unfollow(before.get(next++));
                hasLost = true;
            }
            if (next < before.size() && before.get(next) == id) {
                next++;
            } else {
                added.add(id);
            }
        }
        hasLost |= next < before.size();
        before.subList(next, before.size()).forEach(this::unfollow);
        added.forEach(id -> follow(id, nowMicros));
        if (hasLost) {
            system.eventStream().tell(new EventStream.Publish<>(new DeploymentsChanged(deployed)));
        }
    }

    private void follow(DeploymentId id, long nowMicros) {
        DeploymentLoad load = autoscaler.load().load(id);
        if (load.ordinal() >= deployments.length) {
            deployments = Arrays.copyOf(deployments, 2 * load.ordinal() + 1);
        }
        deployments[load.ordinal()] = new Published(load, autoscaler.of(id), nowMicros);
        ordinals.put(id, load.ordinal());
    }

    private void unfollow(DeploymentId id) {
        deployments[requireNonNull(ordinals.remove(id))] = null;
    }

    /** To be called after each cycle. */
    public void write(long nowMicros) {
        followDeployments(nowMicros);
        autoscaler.load().takeUnrecorded(ordinal -> {
            unread.set(ordinal);
            uncounted.set(ordinal);
        });
        if (periods.endsAt(nowMicros)) {
            countArrivals(autoscaler.load().oldestReportMicros(nowMicros));
        }
        if (nowMicros - publishedMicros < INTERVAL_MICROS || !fleet.isComplete()) {
            return;
        }
        List<DeploymentSample> changed = readChanges(nowMicros);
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
        forEach(uncounted, each -> {
            long requests = each.load.arrivals() - each.arrivals;
            if (requests > 0) {
                each.arrivals += requests;
                arrivals.add(new ClusterSample.Arrivals(
                        each.deployment, fromMillis, periods.endMillis(), requests, each.load.handles()));
            }
        });
        uncounted.clear();
    }

    private List<DeploymentSample> readChanges(long nowMicros) {
        BitSet due = unread;
        unread = new BitSet();
        Reporters reporters = autoscaler.load().reporters();
        boolean readsAll = status.replicaNews() != readNews || !reporters.equals(readReporters);
        readNews = status.replicaNews();
        readReporters = reporters;
        if (readsAll) {
            due.set(0, deployments.length);
        } else {
            fleet.uses().values().forEach(host -> addMeasured(host, due));
        }
        List<DeploymentSample> changed = new ArrayList<>();
        forEach(due, each -> addIfChanged(each, readsAll, nowMicros, changed));
        return changed;
    }

    /** A long call uses CPU without a load report. */
    private void addMeasured(HostUse host, BitSet due) {
        for (HostUse.Share share : host.deployments()) {
            DeploymentLoad load = autoscaler.load().find(share.deployment());
            if (load != null) {
                due.set(load.ordinal());
            }
        }
    }

    private void forEach(BitSet which, Consumer<Published> action) {
        for (int i = which.nextSetBit(0); i >= 0 && i < deployments.length; i = which.nextSetBit(i + 1)) {
            Published each = deployments[i];
            if (each != null) {
                action.accept(each);
            }
        }
    }

    private void addIfChanged(Published last, boolean readsAll, long nowMicros, List<DeploymentSample> changed) {
        DeploymentLoad load = last.load;
        if (readsAll) {
            last.replicas = fleet.counts(last.deployment);
            last.scaler = autoscaler.of(last.deployment); // it may have been removed and added again
        }
        ReplicaCounts replicas = last.replicas;
        DeploymentScaler scaler = last.scaler;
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
            Work work = new Work(load.answers(), load.workedMicros());
            changed.add(new DeploymentSample(
                    last.deployment, requests.since(last.requests), ongoing, levels, work.since(last.work)));
            last.work = work;
            last.levels = levels;
            last.requests = requests;
        }
        if (!levels.use().equals(CallUse.NONE) || slots instanceof ServerNodes) {
            unread.set(load.ordinal()); // its use changes without a load report
        }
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
