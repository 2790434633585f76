package io.swell.controller.nodes;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.Reservation;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.account.ChainLoad;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Works out which share of their declared CPU the replicas of each deployment reserve.
 *
 * <pre>
 * use        what the hosts have measured in about the last minute, except during a batch
 * demand     CPU of a call × the calls that run or wait now, as far as the target has slots for them
 * bursts     CPU of a call × the rate of the bursts that the policy expects again, less the unused parts of all other deployments
 * reserved   1.5 × use × its {@code CpuHeadroom}, and at least the demand and the bursts; at most what the replicas declare
 * </pre>
 *
 * The unused parts add up to one reserve for all deployments on a host. For 16 independent calls at a time that is two standard
 * deviations, and it needs no rule of its own in placement, since shares add up like any other resource.
 *
 * <p>Measured CPU alone would not do: it cannot rise while calls queue or the nodes are saturated, which is when a node is needed.
 *
 * <p>A router's actors are charged only with CPU that was measured, since a node runs far more of them than it has processors.
 */
final class CpuReservations {
    private static final double RESERVED_PER_USED = 1.5;

    /** A deployment is small if it uses less than this share of all deployments' CPU, on average over about a day. */
    private static final double SMALL = 0.05;

    private static final double DAY_SECONDS = 86_400;

    /** Of an idle replica among few deployments. It bounds how many can wake up on one processor. */
    private static final double IDLE_SHARE = 1.0 / 256;

    /** Shares are powers of two with so many steps between them, so that they change seldom and the planner sees few sizes of replicas. */
    private static final double STEPS = 4;

    private static final double MEMORY_SECONDS = 60;

    /** A new controller takes the plain mean of what it has seen, but over at least this time: one request makes nothing busy. */
    private static final double SHORTEST_MEAN_SECONDS = 20;

    /** Limits the correction for {@link #unseen} to a doubling, so that one request makes nothing busy. */
    private static final double LEAST_SEEN = 0.5;

    /** Calls that wait for a CPU for more than the rest of their time are slow for that reason. */
    private static final double UNHINDERED = 0.9;

    private static final long INTERVAL_MICROS = 5 * Times.SECOND;

    /** One deployment since the last update: its calls' time at replicas, and means. {@code rate} is of the calls that ended, per second. */
    private record Interval(
            double seconds,
            double workedSeconds,
            double ongoing,
            double rate,
            CallUse measured,
            double unassignedCpu,
            boolean isUnlisted) {

        Interval withOngoingTimes(double factor) {
            return new Interval(seconds, workedSeconds, factor * ongoing, rate, measured, unassignedCpu, isUnlisted);
        }
    }

    /** A deployment whose calls are answered without a queue, and which no host has ever listed among those that use most. */
    private record Unlisted(DeploymentConfig config, Use use, Interval latest) {}

    /** What is known of one deployment. CPU is counted in processors. */
    private static final class Use {
        final Crowding crowding;
        long ongoingMicros;
        long workedMicros;
        long ends;
        double slots;

        /** Fading means of the times when hosts measured calls: the CPU, the calls that ran without waiting for one, and ends per second. */
        double measuredCpu;

        double measuredCalls;
        double measuredRate;

        double meanCpu;
        double dailyCpuSeconds;
        double latestCpu;
        double latestDemand;

        /** When the target last changed. It holds for the next interval too, whose mean is partly of the time before. */
        double demandAtTarget;

        /** The share is 2 to the power of {@code step / STEPS}. */
        double step = Double.NEGATIVE_INFINITY;

        /** The {@link #idleStep} if its replicas reserve the least, and otherwise not a number. */
        double restsAtStep = Double.NaN;

        boolean computesElsewhere;

        /** What the latest reservation was made for. */
        @Nullable
        DeploymentConfig config;

        boolean shares;
        double forBatch;

        Use(DeploymentLoad load, UsualTime usual, long nowMicros) {
            crowding = new Crowding(usual);
            ongoingMicros = load.integralMicros(nowMicros);
            workedMicros = load.workedMicros();
            ends = load.ends();
        }

        void rest(double seconds, double weight) {
            meanCpu -= weight * meanCpu;
            dailyCpuSeconds *= Math.exp(-seconds / DAY_SECONDS);
            crowding.observe(seconds, 0, 0, false, false);
        }
    }

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final boolean hasPools;
    private final long beganMicros;
    private final Map<DeploymentId, Use> uses = new HashMap<>();
    private long observedMicros;
    private double meanCpuOfAll;
    private double realShare = 1;

    /**
     * The share of each mean that stands for the time before this controller. Means begin at 0, which is only right in a new cluster.
     * Without a correction, a successor would reserve too little for minutes.
     */
    private double unseen;

    /** The step of an idle replica. Those of all deployments together reserve at most half a replica, or they would fill nodes that do nothing. */
    private double idleStep;

    CpuReservations(Autoscaler autoscaler, ReplicaFleet fleet, DeployedSpecs specs, boolean hasPools, long nowMicros) {
        this.hasPools = hasPools;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
        this.beganMicros = nowMicros;
        this.observedMicros = nowMicros;
    }

    /** To be called before replicas are placed. It works every few seconds, and in between for a new configuration, override or batch. */
    void update(List<DeploymentConfig> reconfigured, long nowMicros) {
        long passedMicros = nowMicros - observedMicros;
        if (passedMicros < INTERVAL_MICROS && reconfigured.isEmpty()) {
            return;
        }
        idleStep =
                STEPS * Math.getExponent(Math.min(IDLE_SHARE, 0.5 / specs.ids().size()));
        if (passedMicros < INTERVAL_MICROS && !uses.isEmpty()) {
            reserveForChanges(reconfigured, nowMicros);
            return;
        }
        observedMicros = nowMicros;
        realShare = fleet.sharing().realShareOfCpu();
        double watched = Math.max(SHORTEST_MEAN_SECONDS, (double) (nowMicros - beganMicros) / Times.SECOND);
        double weight = -Math.expm1(-(double) passedMicros / Times.SECOND / Math.min(MEMORY_SECONDS, watched));
        unseen = uses.isEmpty() && fleet.hasAdopted() ? 1 : (1 - weight) * unseen;
        Collection<HostUse> hosts = fleet.uses().values();
        Map<DeploymentId, CallUse> measured = CallUse.of(hosts);
        Map<DeploymentId, Double> unassigned = fleet.unassignedCpu();
        List<Unlisted> unlisted = new ArrayList<>();
        uses.keySet().retainAll(specs.ids());
        meanCpuOfAll = uses.values().stream().mapToDouble(use -> use.meanCpu).sum();
        for (DeploymentConfig config : specs.all()) {
            DeploymentId id = config.id();
            DeploymentLoad load = autoscaler.load().load(id);
            Use use = useOf(id, nowMicros);
            if (!measured.containsKey(id) && staysIdle(config, use, load, nowMicros)) {
                use.rest((double) passedMicros / Times.SECOND, weight);
                continue;
            }
            double ongoing = passedMicros < Times.SECOND
                    ? load.ongoing()
                    : (double) Math.max(0, load.integralMicros(nowMicros) - use.ongoingMicros) / passedMicros;
            double rate =
                    (double) Math.max(0, load.ends() - use.ends) * Times.SECOND / Math.max(Times.SECOND, passedMicros);
            use.ongoingMicros = load.integralMicros(nowMicros);
            double worked = (double) Math.max(0, load.workedMicros() - use.workedMicros) / Times.SECOND;
            use.workedMicros = load.workedMicros();
            use.ends = load.ends();
            CallUse calls = measured.getOrDefault(id, CallUse.NONE);
            boolean isUnlisted = !measured.containsKey(id) && use.measuredCalls == 0 && rate > 0 && load.queued() == 0;
            Interval interval = new Interval(
                    (double) passedMicros / Times.SECOND,
                    worked,
                    ongoing,
                    rate,
                    calls,
                    unassignedCpu(config, use, unassigned.getOrDefault(id, 0.0)),
                    isUnlisted && !hosts.isEmpty());
            if (interval.isUnlisted()) {
                unlisted.add(new Unlisted(config, use, interval));
            } else {
                reserve(config, use, interval, weight);
            }
        }
        reserveWithinHostsUse(unlisted, hosts, weight);
        markSmallDeployments();
    }

    /** Actors are charged with the rest of their JVM only once that has used up their hosts, as their own threads or child processes can. */
    private double unassignedCpu(DeploymentConfig config, Use use, double cpu) {
        if (!hasActors(config)) {
            return cpu;
        }
        use.computesElsewhere = cpu > CallUse.COMPUTING
                && (use.computesElsewhere
                        || !fleet.processors(config.id()).usedUp().isEmpty());
        return use.computesElsewhere ? cpu : 0;
    }

    private void reserve(DeploymentConfig config, Use use, Interval latest, double weight) {
        DeploymentId id = config.id();
        observe(config, use, latest, weight);
        use.latestDemand = Math.max(use.demandAtTarget, demand(config, use, latest.ongoing(), fleet.target(id)));
        use.demandAtTarget = 0;
        fleet.reserve(id, reservation(config, use, use.latestDemand, fleet.target(id)));
    }

    /**
     * Together they cannot use more CPU than the hosts have used beside the listed ones. Beyond that, their callers have waited for a
     * start or the network, and moves for that time would slow a busy cluster further.
     */
    private void reserveWithinHostsUse(List<Unlisted> unlisted, Collection<HostUse> hosts, double weight) {
        double assumed = unlisted.stream()
                .mapToDouble(each -> each.latest().ongoing() * cpuOfSlot(each.config()))
                .sum();
        double possible = hosts.stream()
                .mapToDouble(host -> Math.max(
                        0,
                        host.cpu()
                                - host.deployments().stream()
                                        .mapToDouble(HostUse.Share::cpu)
                                        .sum()))
                .sum();
        double share = assumed > possible ? possible / assumed : 1;
        unlisted.forEach(
                each -> reserve(each.config(), each.use(), each.latest().withOngoingTimes(share), weight));
    }

    private Use useOf(DeploymentId id, long nowMicros) {
        return uses.computeIfAbsent(
                id,
                first -> new Use(
                        autoscaler.load().load(id),
                        autoscaler.of(id).account().calls().usual(),
                        nowMicros));
    }

    /** The others keep their interval, since the calls of one instant would look like a burst. */
    private void reserveForChanges(List<DeploymentConfig> reconfigured, long nowMicros) {
        for (DeploymentConfig config : reconfigured) {
            Use use = useOf(config.id(), nowMicros);
            if (hasChanged(config, use)) {
                fleet.reserve(config.id(), forTarget(config.id(), fleet.target(config.id())));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // each change brings another object
    private boolean hasChanged(DeploymentConfig config, Use use) {
        return use.config != config || use.shares != shares(config, use) || use.forBatch != forBatch(config);
    }

    /** Whether it reserves the least, and nothing has happened that could change that. */
    private boolean staysIdle(DeploymentConfig config, Use use, DeploymentLoad load, long nowMicros) {
        return use.restsAtStep == idleStep
                && use.latestCpu + use.latestDemand + use.demandAtTarget == 0
                && load.ongoing() == 0
                && load.ends() == use.ends
                && load.integralMicros(nowMicros) == use.ongoingMicros
                && !use.crowding.harms()
                && chainOf(config).held().concurrency() == 0
                && forBursts(config, use) <= 0
                && !hasChanged(config, use);
    }

    long dueMicros() {
        return observedMicros + INTERVAL_MICROS;
    }

    /** Their policy may keep spare replicas, which only divide a small reservation. */
    private void markSmallDeployments() {
        double small = SMALL
                * uses.values().stream().mapToDouble(use -> use.dailyCpuSeconds).sum();
        uses.forEach((id, use) ->
                autoscaler.of(id).account().setHasCheapReplicas(use.dailyCpuSeconds < small && fleet.isLight(id)));
    }

    private void observe(DeploymentConfig config, Use use, Interval latest, double weight) {
        double slots = (double) fleet.running(config.id())
                * autoscaler.of(config.id()).slots().present();
        double running = Math.min(latest.ongoing(), slots);
        CallUse calls = latest.measured();
        double assumed = calls.calls() > 0
                ? Math.min(calls.cpu() + latest.unassignedCpu(), running * cpuOfSlot(config))
                : latest.isUnlisted() || !awaitsMeasurement(config, use) ? running * cpuOfCall(config, use) : 0;
        use.latestCpu = Math.max(calls.cpu(), assumed);
        if (!autoscaler.of(config.id()).outlook().hasBatch()) {
            use.meanCpu += weight * (use.latestCpu - use.meanCpu);
        }
        use.dailyCpuSeconds =
                Math.exp(-latest.seconds() / DAY_SECONDS) * use.dailyCpuSeconds + use.latestCpu * latest.seconds();
        double unhindered = calls.calls() > 0 ? Math.max(0, 1 - calls.waitingForCpu() / calls.calls()) : 1;
        if (unhindered > UNHINDERED
                && !hasActors(config)
                && fleet.warming(config.id()) == 0
                && !isStalled(config)
                && !chainOf(config).isHindered()) {
            boolean isCrowded = running > 0 && fleet.isCrowded(config.id());
            use.crowding.observe(
                    latest.seconds(),
                    latest.workedSeconds(),
                    latest.rate() * latest.seconds(),
                    isCrowded,
                    calls.poolSlots() > 0);
        } else {
            use.crowding.interrupt();
        }
        // Hosts' means lag, so they do not describe the calls that new slots have just let in.
        boolean isSteady = slots == use.slots || latest.ongoing() <= Math.min(slots, use.slots);
        use.slots = slots;
        if ((isSteady || use.measuredCalls == 0) && calls.calls() > 0 && running > 0) {
            double described = isSteady ? running : Math.min(running, calls.calls());
            use.measuredCpu += weight * (use.latestCpu - use.measuredCpu);
            use.measuredCalls += weight * (unhindered * chainOf(config).own(described) - use.measuredCalls);
            use.measuredRate += weight * (latest.rate() - use.measuredRate);
        }
    }

    /** For a new target. The replicas that a burst adds must not be placed as if they were as quiet as the minute before. */
    Reservation forTarget(DeploymentId id, int replicas) {
        DeploymentConfig config = specs.config(id);
        Use use = uses.get(id);
        if (config == null || use == null) {
            return Reservation.FULL;
        }
        DeploymentLoad load = autoscaler.load().load(id);
        boolean isUnknown = use.measuredCalls == 0 && load.queued() > 0;
        use.demandAtTarget = demand(config, use, isUnknown ? Integer.MAX_VALUE : load.ongoing(), replicas);
        return reservation(config, use, Math.max(use.latestDemand, use.demandAtTarget), replicas);
    }

    /** Calls that wait for the first replica say nothing yet, and stalled ones use no CPU. */
    private double demand(DeploymentConfig config, Use use, double measured, int replicas) {
        double ongoing =
                chainOf(config).demand(measured) + chainOf(config).held().concurrency();
        if (ongoing == 0
                || awaitsMeasurement(config, use)
                || isStalled(config)
                || (replicas <= 1 && fleet.running(config.id()) == 0)) {
            return 0;
        }
        double bySlots = cpuOfCall(config, use)
                * Math.min(
                        ongoing,
                        (double) replicas * autoscaler.of(config.id()).slots().present());
        if (hasActors(config) && !use.computesElsewhere) { // a batch is over before a node could start
            bySlots = Math.min(bySlots, autoscaler.of(config.id()).outlook().replicasOfCpu() * cpuOfReplica(config));
        }
        // Thousands of short calls that wait may be done in a second.
        return use.measuredRate > 0
                ? Math.min(bySlots, use.latestCpu + ongoing * use.measuredCpu / use.measuredRate)
                : bySlots;
    }

    private boolean awaitsMeasurement(DeploymentConfig config, Use use) {
        return use.measuredCalls == 0 && hasActors(config);
    }

    private ChainLoad chainOf(DeploymentConfig config) {
        return autoscaler.of(config.id()).account().chain();
    }

    private boolean isStalled(DeploymentConfig config) {
        return autoscaler.of(config.id()).account().isStalled();
    }

    private double cpuOfCall(DeploymentConfig config, Use use) {
        DeploymentScaler scaler = autoscaler.of(config.id());
        CallUse latest = scaler.account().calls().use();
        // Before a surge, the means rest on few calls, and on the loading of classes.
        if (scaler.followsOpenMessages() && !hasActors(config) && use.measuredCalls < CallUse.FEWEST_CALLS) {
            return latest.cpu() < CallUse.COMPUTING ? 0 : latest.cpuOfCall();
        }
        return use.measuredCalls > 0 ? use.measuredCpu / use.measuredCalls : cpuOfSlot(config);
    }

    /** What a call is assumed to use until it is measured, and the most that it is charged of CPU that no deployment is known to use. */
    private double cpuOfSlot(DeploymentConfig config) {
        return cpuOfReplica(config) / autoscaler.of(config.id()).slots().present();
    }

    /** What a replica has when it reserves all that it declares. */
    private double cpuOfReplica(DeploymentConfig config) {
        return realShare * Packing.cpu(config.resources());
    }

    private Reservation reservation(DeploymentConfig config, Use use, double presentDemand, int replicas) {
        use.config = config;
        use.shares = shares(config, use);
        use.forBatch = forBatch(config);
        if (!use.shares || (replicas > 1 && use.crowding.harms())) {
            return Reservation.FULL;
        }
        double headroom = autoscaler.of(config.id()).account().headroom().factor();
        // Replicas that may never find room must not relieve those that run.
        DeploymentScaler scaler = autoscaler.of(config.id());
        boolean followsQueue = hasActors(config)
                || (scaler.followsOpenMessages() && scaler.outlook().hasBatch());
        boolean waits = followsQueue && (use.measuredCalls == 0 || cpuOfCall(config, use) < CallUse.COMPUTING);
        int sharing = Math.max(1, waits ? replicas : Math.min(replicas, fleet.observedTarget(config.id()) + 1));
        double reserved = Math.max(
                Math.max(presentDemand, forBursts(config, use)) / Math.max(1, replicas),
                RESERVED_PER_USED * headroom * use.meanCpu / Math.max(LEAST_SEEN, 1 - unseen) / sharing);
        boolean expectsLoad = autoscaler.of(config.id()).expectsLoad(observedMicros);
        if (expectsLoad && hasPools && use.measuredCalls > 0) {
            reserved = Math.max(reserved, cpuOfCall(config, use));
        }
        // All idle actors of a deployment count as one replica.
        double leastStep =
                idleStep - (hasActors(config) ? STEPS * Math.getExponent((double) Math.max(1, replicas)) : 0);
        double wanted = Math.max(leastStep, stepOf(reserved / cpuOfReplica(config)));
        // Tiny shares need no fine steps.
        double stride = wanted < Math.max(idleStep, stepOf(IDLE_SHARE)) ? STEPS : 1;
        if (wanted == 0 || wanted == leastStep || Math.abs(wanted - use.step) >= stride) {
            use.step = stride * Math.rint(wanted / stride);
        }
        int least = expectsLoad ? replicas : config.autoscaling().minReplicas();
        double forBatch = use.forBatch;
        use.restsAtStep = use.step == leastStep && forBatch == 0 ? idleStep : Double.NaN;
        double share = forBatch > 0 ? forBatch : Math.pow(2, use.step / STEPS);
        return new Reservation(true, share, waits && forBatch == 0, least > 1 ? least : 0);
    }

    private double forBatch(DeploymentConfig config) {
        return autoscaler.of(config.id()).outlook().shareForBatch();
    }

    /** Replicas that are kept for the next burst are of no use without their nodes. */
    private double forBursts(DeploymentConfig config, Use use) {
        double ofCall = use.measuredRate > 0 ? use.measuredCpu / use.measuredRate : 0;
        return autoscaler.of(config.id()).outlook().burstRate() * ofCall
                - (RESERVED_PER_USED - 1) * Math.max(0, meanCpuOfAll - use.meanCpu);
    }

    private static double stepOf(double share) {
        return STEPS * Math.log(Math.clamp(share, 0, 1)) / Math.log(2);
    }

    /**
     * An override or a schedule provides nodes for load that has not come yet. For actors, it provides the CPU that they use when busy, if
     * that is known. A server may use its whole node.
     */
    private boolean shares(DeploymentConfig config, Use use) {
        boolean reservesAhead = !hasActors(config) || (hasPools && use.measuredCalls == 0);
        return config.autoscaling().overlays().shareWhenQuiet()
                && Packing.cpu(config.resources()) > 0
                && !config.resources().amounts().containsKey(ResourceAmounts.SERVER)
                && !(autoscaler.of(config.id()).expectsLoad(observedMicros) && reservesAhead);
    }

    private boolean hasActors(DeploymentConfig config) {
        return autoscaler.of(config.id()).account().calls().haveWindows();
    }
}
