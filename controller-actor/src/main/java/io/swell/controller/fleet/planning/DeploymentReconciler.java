package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.Attention;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.deployments.FleetTiming;
import io.swell.controller.fleet.deployments.Hang;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.deployments.ReplicaTrial;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife;
import io.swell.controller.fleet.hosts.ReplicaLife.Draining;
import io.swell.controller.fleet.hosts.ReplicaLife.Running;
import io.swell.controller.fleet.hosts.ReplicaLife.Starting;
import io.swell.controller.fleet.hosts.ReplicaLife.Stopped;
import io.swell.controller.fleet.planning.StartLimit.Situation;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops replicas until each deployment has its target number. There are three steps: {@link #endUnwanted} stops overdue
 * replicas, and starting ones on hosts that leave and of older versions; {@link #startMissing} starts missing ones of all deployments
 * together; {@link #drainAndTry} drains those on hosts that leave and of older versions, as far as others serve, and surplus ones, and
 * starts those of a version on trial. Until all hosts have reported, only replicas that have ended are removed: others may run unseen.
 * It changes states and sends nothing; {@link OrderBook} derives the orders.
 */
public final class DeploymentReconciler {

    /** A deployment that lacks replicas, while they are being started. */
    private static final class Lacking {

        final DeploymentState deployment;
        final Census census;
        final Placement placement;
        /** How many may start now. */
        final int allowed;

        final int position;
        int started;

        Lacking(DeploymentState deployment, Census census, Placement placement, int allowed, int position) {
            this.deployment = deployment;
            this.census = census;
            this.placement = placement;
            this.allowed = allowed;
            this.position = position;
        }

        double shareOfTarget() {
            return (double) (census.serving() + started) / census.target();
        }

        Neighbours neighbours() {
            return deployment.neighbours(deployment.template());
        }

        int missing() {
            return RollingUpdate.missing(census) - started;
        }
    }

    private final Hosts hosts;
    private final HostChoice choice;
    private final StartLines lines;
    private final FleetTiming timing;
    private final Supplier<String> suffixes;
    private final Function<DeploymentId, DeploymentState> states;
    private final Attention attention;
    private final Set<DeploymentId> workers = new HashSet<>();
    /** For the present cycle, hosts with room for the replacements of replicas on a closed host. */
    private final Map<DeploymentId, Queue<ProcessId>> destinations = new HashMap<>();

    private Function<DeploymentId, Hang.Calls> calls = _ -> Hang.Calls.NONE;
    private long replicasNumbered;
    private boolean startsOneFirst;

    public DeploymentReconciler(
            Hosts hosts,
            StartLines lines,
            FleetTiming timing,
            Supplier<String> suffixes,
            Function<DeploymentId, DeploymentState> states,
            Attention attention) {
        this.states = states;
        this.attention = attention;
        this.hosts = hosts;
        this.choice = new HostChoice(hosts);
        this.lines = lines;
        this.timing = timing;
        this.suffixes = suffixes;
    }

    public void setStartOneFirst(boolean isOn) {
        startsOneFirst = isOn;
    }

    public void setCalls(Function<DeploymentId, Hang.Calls> source) {
        calls = source;
    }

    public void setWorkers(DeploymentId deployment, boolean areWorkers) {
        if (areWorkers) {
            workers.add(deployment);
        } else {
            workers.remove(deployment);
        }
    }

    public boolean hasWorkers(DeploymentId deployment) {
        return workers.contains(deployment);
    }

    public void addDestinations(DeploymentId deployment, List<ProcessId> more) {
        destinations.computeIfAbsent(deployment, first -> new ArrayDeque<>()).addAll(more);
    }

    private @Nullable ProcessId nextDestination(DeploymentState deployment) {
        Queue<ProcessId> left = destinations.get(deployment.id());
        return left == null ? null : left.poll();
    }

    public void endUnwanted(DeploymentState deployment, long now) {
        deployment.backoff().advance(deployment.count(Replica::isStarting) > 0, now);
        deployment.homes().advance(now);
        endOverdue(deployment, now);
        LongDrains.review(deployment, now);
        deployment.reconfiguration().observe(deployment, now);
        if (!hosts.wasComplete()) {
            return;
        }
        if (!deployment.isDeployed()) {
            deployment.setMisfit("");
            retire(deployment, deployment.withIdle(Replica::isServing), DrainReason.DEPLOYMENT_REMOVED, now);
            limitLongDrains(deployment, now);
            return;
        }
        deployment.setMisfit(hosts.whyNeverFits(deployment.template().resources()));
        if (deployment.hasTarget()) {
            deployment.pin();
            deployment.checkFit(now);
            retire(
                    deployment,
                    deployment.withIdle(r -> r.isStarting() && r.host().isVacated()),
                    DrainReason.NODE_LEAVES,
                    now);
            deployment
                    .hang()
                    .observe(
                            deployment.replicas(Replica::isRunning),
                            deployment.count(Replica::isServing),
                            calls.apply(deployment.id()),
                            timing.stableMicros(),
                            now);
            retire(
                    deployment,
                    deployment.withIdle(r -> r.isStarting() && deployment.isOutdated(r)),
                    DrainReason.OUTDATED,
                    now);
        }
    }

    /**
     * Starts missing replicas while there is room, each time one of the deployment that has the smallest share of its
     * target. So each gets its first replica before any gets its second, in whatever order they come. Of equal ones, a
     * deployment that has removed replicas to make room comes first: an update must not give its only replica's room to another.
     * Suspects come after all others.
     */
    public void startMissing(Collection<DeploymentState> deployments, long now) {
        PriorityQueue<Lacking> queue = new PriorityQueue<>(
                Comparator.comparing((Lacking lacking) -> lacking.neighbours().areSuspects())
                        .thenComparingDouble(Lacking::shareOfTarget)
                        .thenComparing(lacking -> lacking.deployment.roomOwed() == 0)
                        .thenComparing(lacking -> !lacking.neighbours().isDedicated())
                        .thenComparingInt(lacking -> lacking.position));
        for (DeploymentState deployment : deployments) {
            if (isPlaced(deployment)) {
                IdleActors.wake(deployment, hosts, now);
                Situation situation = situation(deployment, deployment.template(), now);
                Census census = situation.census();
                // After a lowered target, fewer of the removed replicas need a replacement.
                deployment.oweRoom(Math.min(deployment.roomOwed(), census.target() - census.serving()));
                int allowed = StartLimit.tightest(situation).starts();
                if (allowed > 0) {
                    queue.add(new Lacking(
                            deployment,
                            census,
                            choice.placement(deployment, deployment.template(), now),
                            allowed,
                            queue.size()));
                } else {
                    deployment.setPending(0, "");
                }
            }
        }
        Map<HostChoice.Size, String> full = new HashMap<>();
        while (!queue.isEmpty()) {
            Lacking next = queue.remove();
            DeploymentState deployment = next.deployment;
            ReplicaTemplate template = deployment.template();
            boolean isFull = full.containsKey(HostChoice.Size.of(deployment))
                    && next.neighbours().equals(Neighbours.ORDINARY);
            Optional<Host> host = HomeActors.forMissing(deployment, hosts, now)
                    .or(() -> isFull ? Optional.empty() : next.placement.choose(nextDestination(deployment)))
                    .or(() -> choice.lastResort(deployment, template, now));
            if (host.isEmpty()) {
                giveWay(IdleActors.inTheWayOf(HostChoice.need(deployment, template, hosts), hosts), now);
                deployment.setPending(next.missing(), choice.shortage(deployment, next.placement, full));
                continue;
            }
            if (giveWay(IdleActors.inTheWayOfFirstStart(deployment, host.get()), now)) {
                deployment.setPending(next.missing(), "idle actors are leaving the heap to it");
                continue;
            }
            deployment.add(newReplica(deployment, template, host.get(), now));
            deployment.oweRoom(deployment.roomOwed() - 1);
            next.started++;
            if (next.started < next.allowed) {
                queue.add(next);
            } else {
                deployment.setPending(0, "");
            }
        }
    }

    /** Drains these idle actors, and returns whether there are any. */
    private boolean giveWay(List<Replica> idle, long now) {
        for (Replica actor : idle.stream().filter(Replica::isServing).toList()) {
            retire(states.apply(actor.id().deployment()), List.of(actor), DrainReason.GIVES_WAY, now);
            attention.touch(actor.id().deployment());
        }
        return !idle.isEmpty();
    }

    /** Starts what the {@link ActorFloor} lacks, and returns whether it lacks more. To be called when all other replicas have been placed. */
    public boolean fillFloor(DeploymentState deployment, long now) {
        if (!isPlaced(deployment)) {
            return false;
        }
        for (Optional<Host> host = ActorFloor.next(deployment, hosts, choice, now);
                host.isPresent();
                host = ActorFloor.next(deployment, hosts, choice, now)) {
            startIdle(deployment, host.get(), now);
        }
        return !ActorFloor.lacking(deployment, hosts).isEmpty();
    }

    private void startIdle(DeploymentState deployment, Host host, long now) {
        Replica actor = newReplica(deployment, deployment.template(), host, now);
        actor.setIdle(true);
        deployment.add(actor);
        attention.touch(deployment.id());
    }

    private Situation situation(DeploymentState deployment, ReplicaTemplate template, long now) {
        return new Situation(deployment, template.version(), Census.of(deployment, now), startsOneFirst, now);
    }

    public StartLimit.Permit permit(DeploymentState deployment, long now) {
        return isPlaced(deployment)
                ? StartLimit.tightest(situation(deployment, deployment.template(), now))
                : StartLimit.Permit.NOTHING_TO_START;
    }

    public void drainAndTry(DeploymentState deployment, long now) {
        destinations.remove(deployment.id());
        deployment.setWithoutHandler(isPlaced(deployment) && isWithoutHandler(deployment), now);
        if (isPlaced(deployment)) {
            fillHomes(deployment, now);
            drainUnneeded(deployment, now);
            deployment.trial().ifPresent(trial -> meetTrial(deployment, trial, now));
        }
    }

    /** If an actor that was needed has given way, the next plan wakes the new one. */
    private void fillHomes(DeploymentState deployment, long now) {
        for (Optional<HomeActors.Start> start = HomeActors.next(deployment, hosts, now);
                start.isPresent();
                start = HomeActors.next(deployment, hosts, now)) {
            retire(deployment, start.get().displaced(), DrainReason.FOR_HOME, now);
            startIdle(deployment, start.get().home(), now);
        }
        deployment.pin();
    }

    /** Where a further replica would start; empty if none has room. */
    private Optional<Host> nextHost(DeploymentState deployment, long now) {
        return choice.placement(deployment, deployment.template(), now).choose();
    }

    /** A server gets its requests with or without replicas. */
    private boolean isWithoutHandler(DeploymentState deployment) {
        return deployment.pending() > 0
                && !deployment.isServer()
                && hosts.allLack(deployment.code())
                && !RollingUpdate.awaitsNode(deployment, hosts);
    }

    private boolean isPlaced(DeploymentState deployment) {
        return hosts.wasComplete() && deployment.isDeployed() && deployment.hasTarget();
    }

    private void drainUnneeded(DeploymentState deployment, long now) {
        boolean allStay = IdleActors.allStay(deployment);
        if (allStay && IdleActors.room(deployment) >= 0) { // none is stopped, so it does not matter which are busy
            RollingUpdate.surplus(deployment, Census.of(deployment, now)).forEach(it -> deployment.setIdle(it, true));
            deployment.surplusRetired();
        }
        if (RollingUpdate.choosesAmongRunning(deployment, Census.of(deployment, now), hosts)
                && !deployment.knowsHowBusy(now, timing.orderTimeoutMicros())) {
            return;
        }
        deployment.inquiry().end();
        for (Replica replaced : RollingUpdate.replaced(deployment, Census.of(deployment, now), hosts)) {
            if (allStay && !replaced.host().isVacated()) {
                deployment.setIdle(replaced, true);
            } else {
                retire(deployment, List.of(replaced), DrainReason.MOVED, now);
            }
        }
        retire(deployment, RollingUpdate.redundant(deployment, Census.of(deployment, now)), DrainReason.OUTDATED, now);
        List<List<Replica>> sacrifices = RollingUpdate.makeRoom(deployment, hosts);
        if (!sacrifices.isEmpty()) {
            deployment.oweRoom(deployment.roomOwed() + sacrifices.size());
            sacrifices.forEach(onOneHost -> retire(deployment, onOneHost, DrainReason.FREES_CAPACITY, now));
        }
        List<Replica> tooMany = RollingUpdate.surplus(deployment, Census.of(deployment, now));
        DrainReason why = deployment.movesToSecondHost() ? DrainReason.SPREAD : DrainReason.SURPLUS;
        if (deployment.isOfRouters()) {
            tooMany.forEach(it -> deployment.setIdle(it, true));
        } else {
            retire(deployment, tooMany, why, now);
        }
        deployment.surplusRetired();
        if (!deployment.idle().isEmpty()) {
            retire(deployment, IdleActors.onVacatedHosts(deployment), DrainReason.NODE_LEAVES, now);
            retire(deployment, IdleActors.outdated(deployment), DrainReason.OUTDATED, now);
            boolean isBound = why == DrainReason.SURPLUS && IdleActors.room(deployment) < 0;
            retire(deployment, IdleActors.beyondTerms(deployment), isBound ? DrainReason.BEYOND_BOUNDS : why, now);
        }
    }

    /** A configuration on trial that failed once is not started again; the trial ends. */
    private void meetTrial(DeploymentState deployment, ReplicaTrial trial, long now) {
        ReplicaTemplate tried = trial.template();
        List<Replica> serving = deployment.replicas(replica -> deployment.isTried(replica)
                && replica.isServing()
                && !replica.host().isVacated());
        retire(
                deployment,
                deployment.replicas(replica -> deployment.isTried(replica)
                        && replica.isServing()
                        && (replica.host().isVacated() || serving.indexOf(replica) >= trial.replicas())),
                DrainReason.SURPLUS_CANARY,
                now);
        trial.setShortage("");
        Placement placement = choice.placement(deployment, tried, now);
        int starts = Math.min(
                trial.replicas() - serving.size(), StartLimit.startsOfCanary(situation(deployment, tried, now)));
        for (int i = 0; i < starts && trial.trouble().isEmpty(); i++) {
            Optional<Host> host = placement.choose().or(() -> choice.lastResort(deployment, tried, now));
            if (host.isEmpty()) {
                trial.setShortage(placement.shortage());
                return;
            }
            deployment.add(newReplica(deployment, tried, host.get(), now));
        }
    }

    /**
     * Starts one more replica on a host that stays anyway and has at least two fewer than another, and returns whether it did. Pools pack
     * their replicas, so one is moved there only if all are on one host.
     */
    public boolean move(DeploymentState deployment, long now) {
        return move(deployment, _ -> true, now);
    }

    /**
     * The same if all replicas are on one host. That is tried after every change, so not on a host where replicas keep failing. In a
     * pool it needs a new node, since the pool's downscales pack all replicas but a router's actors on purpose.
     */
    public boolean moveToSecondHost(DeploymentState deployment, long now) {
        Predicate<Host> isSound = host -> deployment.backoff().doubt(deployment.id(), host, true, now) == null;
        Predicate<Host> mayTake = host -> !host.isRemovable()
                || deployment.isOfRouters()
                || (!host.isAdopted() && now - host.joinedMicros() < Spreading.CALM_MICROS);
        return deployment.hasAllOnOneHost() && move(deployment, isSound.and(mayTake), now);
    }

    private boolean move(DeploymentState deployment, Predicate<Host> isAcceptable, long now) {
        Map<Host, Integer> byHost = new HashMap<>();
        deployment.allReplicas().stream()
                .filter(replica -> !replica.isIdle())
                .forEach(replica -> byHost.merge(replica.host(), 1, Integer::sum));
        int most = byHost.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        if (most < 2
                || !hosts.wasComplete()
                || !deployment.isSettled()
                || deployment.broadcastHold() != BroadcastHold.NONE) {
            return false;
        }
        if (IdleActors.allStay(deployment)
                && (deployment.idleTerms().startsActors() || IdleActors.room(deployment) <= 0)) {
            return false; // the move could stop an actor, and the floor reaches a second host without that
        }
        Predicate<Host> stays = host -> host.isKept() || (deployment.prefersTwoHosts() && host.serves());
        Optional<Host> host = nextHost(deployment, now)
                .filter(isAcceptable)
                .filter(chosen -> (!chosen.isRemovable() || (stays.test(chosen) && byHost.size() == 1))
                        && byHost.getOrDefault(chosen, 0) + 2 <= most);
        host.ifPresent(chosen -> deployment.addMover(newReplica(deployment, deployment.template(), chosen, now)));
        return host.isPresent();
    }

    /** The deadline for a replica of that version that drains from now on. */
    long drainDeadline(DeploymentState deployment, String version, long now) {
        long grace = Micros.of(deployment.templateOf(version).gracefulShutdownTimeout());
        return Micros.after(Micros.after(now, grace), timing.orderTimeoutMicros());
    }

    /** A replica whose host could not be reached may not have heard of its drain, so its time begins again. */
    public void renewDeadline(DeploymentState deployment, Replica replica, long now) {
        if (replica.life() instanceof Draining draining) {
            long deadline = Math.max(draining.deadlineMicros(), drainDeadline(deployment, replica.version(), now));
            deployment.move(replica, new Draining(draining.orderDueMicros(), deadline, draining.reason()));
        }
    }

    long nextNumber() {
        return replicasNumbered++;
    }

    private void endOverdue(DeploymentState deployment, long now) {
        for (Replica replica : deployment.replicas(each -> each.host().isReachable())) {
            if (replica.life() instanceof Draining draining && draining.deadlineMicros() <= now) {
                deployment.move(replica, afterDeadline(replica, draining, now));
            } else if (replica.life() instanceof Stopped stopped && stopped.isOver(now)) {
                deployment.forget(replica);
            }
        }
    }

    private ReplicaLife afterDeadline(Replica replica, Draining draining, long now) {
        if (workers.contains(replica.id().deployment())) {
            return new Draining(draining.orderDueMicros(), Micros.NEVER, draining.reason());
        }
        // Its callers may still wait, or an earlier controller has let it drain without a deadline.
        return replica.host().node().drainsWithoutDeadline()
                ? new Draining(
                        draining.orderDueMicros(), Micros.after(now, timing.orderTimeoutMicros()), draining.reason())
                : draining.toStopped(now, "did not finish in time");
    }

    private Replica newReplica(DeploymentState deployment, ReplicaTemplate template, Host host, long now) {
        ReplicaId id = new ReplicaId(deployment.id(), suffixes.get());
        Replica replica = new Replica(id, template.version(), host, nextNumber(), now, new Starting(now));
        lines.add(replica, deployment);
        return replica;
    }

    /** The drains that began before a deployment's removal get its deadline too. */
    private void limitLongDrains(DeploymentState deployment, long now) {
        String reason = DrainReason.DEPLOYMENT_REMOVED.words(deployment);
        for (Replica replica : deployment.replicas(Replica::drainsLong)) {
            if (replica.life() instanceof Draining draining
                    && !draining.reason().equals(reason)) {
                deployment.move(replica, new Draining(now, drainDeadline(deployment, replica.version(), now), reason));
            }
        }
    }

    /** Drains what runs, stops what starts. */
    private void retire(DeploymentState deployment, List<Replica> victims, DrainReason why, long now) {
        for (Replica replica : victims) {
            String reason = replica.flaw().isEmpty() ? why.words(deployment) : "replaced: " + replica.flaw();
            if (replica.life() instanceof Running running) {
                // A node that is to be retired is open again after a fail-over, until the planner has closed it.
                boolean movesByChoice = replica.host().phase() == Phase.CLOSED
                        || (replica.host().phase() == Phase.OPEN
                                && replica.host().isRetiring())
                        || (replica.hasOutgrownHost() && replica.host().isRemovable())
                        || why == DrainReason.SPREAD;
                boolean hasTime = movesByChoice && replica.flaw().isEmpty();
                long deadline = hasTime ? Micros.NEVER : drainDeadline(deployment, replica.version(), now);
                deployment.move(replica, running.toDraining(now, deadline, reason));
            } else if (replica.isQueued()) {
                deployment.forget(replica);
            } else if (replica.isStarting() && workers.contains(deployment.id())) {
                // It may have started and taken jobs since its host's last report.
                deployment.move(replica, new Draining(now, Micros.NEVER, reason));
            } else if (replica.life() instanceof Starting starting) {
                deployment.move(replica, starting.toStopped(now, reason));
            }
        }
    }
}
