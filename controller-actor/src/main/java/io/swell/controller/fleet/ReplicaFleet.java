package io.swell.controller.fleet;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.deployments.Attention;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.deployments.FleetTiming;
import io.swell.controller.fleet.deployments.Hang;
import io.swell.controller.fleet.deployments.Homes;
import io.swell.controller.fleet.deployments.Question;
import io.swell.controller.fleet.deployments.ReplicaCounts;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.deployments.ReplicaTrial;
import io.swell.controller.fleet.deployments.Reservation;
import io.swell.controller.fleet.deployments.StartBackoff;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.Reception;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.NodeSupply;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.planning.DeploymentReconciler;
import io.swell.controller.fleet.planning.IdleActors;
import io.swell.controller.fleet.planning.Observations;
import io.swell.controller.fleet.planning.OrderBook;
import io.swell.controller.fleet.planning.RollingUpdate;
import io.swell.controller.fleet.planning.Spreading;
import io.swell.controller.fleet.planning.StartLines;
import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.shared.config.ControllerSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.HostsAnswer.HostStatus;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.LocalPoolCounts;
import io.swell.shared.protocol.hosts.MessageFindings;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks all replicas of the cluster, and plans which to start, drain and stop. The controller tells it what happens ({@code deploy},
 * {@code setTarget}, {@code hostReported}…), and {@link #plan} returns the orders to send. It repeats orders whose effect the host
 * does not report. All times are monotonic microseconds of one JVM.
 *
 * <p>If the controller dies between two steps, a new fleet adopts the replicas that hosts report. Orders that were
 * under way are visible there, now or later.
 */
public final class ReplicaFleet {

    private final FleetTiming timing;
    private final RandomGenerator random;
    private final Attention attention = new Attention();
    private final Map<DeploymentId, DeploymentState> deployments = new HashMap<>();
    private final Map<DeploymentId, String> replacedPools = new HashMap<>();
    private final Map<DeploymentId, Integer> targetSizes = new HashMap<>();
    private final Spreading spreading = new Spreading();
    private final LocalPools localPools = new LocalPools();
    private final Set<DeploymentId> declaredLocal = new HashSet<>();
    private Set<DeploymentId> local = Set.of();

    private final Quarantine quarantine = new Quarantine(deployments, attention);
    private final HeldActors held = new HeldActors(deployments, attention);
    private final StartLines lines = new StartLines(this::state, attention);
    private final Hosts hosts;
    private final DeploymentReconciler reconciler;
    private final HostEvents events;
    private final FloorReviews floors;
    private final Set<DeploymentId> forgoing = new HashSet<>();

    private BiFunction<DeploymentId, Integer, Reservation> reservations = (deployment, target) -> Reservation.FULL;

    private boolean began;
    private Set<DeploymentId> advised = Set.of();
    private long latestMicros;

    /**
     * @param settle how long a new fleet waits for the next of the expected hosts to report
     * @param suffixes returns a new suffix at each call, which no other controller uses: letters, digits and hyphens
     */
    public ReplicaFleet(
            ControllerSettings settings,
            Duration settle,
            Supplier<String> suffixes,
            RandomGenerator random,
            long nowMicros) {
        this.timing = FleetTiming.of(settings);
        this.random = random;
        this.latestMicros = nowMicros;
        this.hosts = new Hosts(Micros.of(settle), nowMicros);
        this.reconciler = new DeploymentReconciler(hosts, lines, timing, suffixes, this::state, attention);
        reconciler.setStartOneFirst(settings.startOneFirst());
        Observations observations = new Observations(this::state, reconciler, timing, attention);
        this.events = new HostEvents(
                hosts, deployments, this::state, attention, reconciler, observations, quarantine, spreading);
        this.floors = new FloorReviews(reconciler);
    }

    /** Keeps deployments apart that may crash nodes. */
    public Quarantine quarantine() {
        return quarantine;
    }

    public HeldActors held() {
        return held;
    }

    /** Turns {@code start-one-first} off, for a simulation of code that has long been running. */
    public void skipFirstStarts() {
        reconciler.setStartOneFirst(false);
    }

    /** A template of another version starts a rolling update. */
    public void deploy(DeploymentId deployment, ReplicaTemplate template) {
        state(deployment).deploy(template);
        attention.touch(deployment);
    }

    /**
     * Has some replicas of another version run beside the others, until that is deployed or the trial ends. To be called
     * again during the trial: replicas for which there was no room are then placed.
     */
    public void tryOut(DeploymentId deployment, ReplicaTemplate template, int replicas) {
        DeploymentState state = state(deployment);
        int serving = state.count(replica -> replica.isServing() && state.isTried(replica));
        boolean isKnown = state.trial()
                .filter(trial -> trial.template().equals(template) && trial.replicas() == replicas)
                .isPresent();
        if (!isKnown || serving < replicas) {
            state.tryOut(template, replicas);
            attention.touch(deployment);
        }
    }

    /** Ends a trial. Its replicas are drained, unless their version is deployed. */
    public void endTrial(DeploymentId deployment) {
        state(deployment).endTrial();
        attention.touch(deployment);
    }

    /** Why a replica that was tried failed; empty if none did. */
    public String trialTrouble(DeploymentId deployment) {
        return state(deployment).trial().map(ReplicaTrial::trouble).orElse("");
    }

    /** Why no host has capacity for a replica that is tried; empty if there is room. */
    public String trialShortage(DeploymentId deployment) {
        return state(deployment).trial().map(ReplicaTrial::shortage).orElse("");
    }

    /** Running replicas of the version that is tried, in order of replica. */
    public List<RoutableReplica> tried(DeploymentId deployment) {
        return RoutableReplica.of(state(deployment), true);
    }

    /** Drains all its replicas. */
    public void remove(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        if (state != null) {
            state.remove();
            attention.touch(deployment);
        }
    }

    /** Until this is called, a deployment keeps its observed replicas. */
    public void setTarget(DeploymentId deployment, int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("target of " + deployment + " must not be negative, was: " + replicas);
        }
        DeploymentState state = deployments.get(deployment);
        if (state == null || !state.isDeployed()) {
            throw new IllegalArgumentException("target needs a deployment that was deployed, was: " + deployment);
        }
        if (!state.hasTarget() || state.fullTarget() != replicas) {
            state.setTarget(replicas);
            state.setReservation(reservations.apply(deployment, state.target()));
            attention.touch(deployment);
        }
    }

    /** Sets which of a router's actors beyond the target stay. Until this is called, none does. */
    public void setIdleTerms(DeploymentId deployment, IdleTerms terms) {
        DeploymentState state = deployments.get(deployment);
        if (state != null && state.setIdleTerms(terms)) {
            attention.touch(deployment);
        }
    }

    /** Notes that a node has messages which only its own actors can take. */
    public void noteHome(DeploymentId deployment, ProcessId node, Homes.Backlog backlog, long nowMicros) {
        DeploymentState state = deployments.get(deployment);
        if (state != null && state.isDeployed()) {
            state.homes().note(node, backlog, nowMicros);
            attention.touch(deployment);
        }
    }

    /**
     * Gives up replicas that found no room and that only a delay keeps in the target. They are started once they are needed again.
     *
     * @param needed replicas that a deployment's load needs now
     */
    public void forgoUnneeded(ToIntFunction<DeploymentId> needed) {
        forgoing.addAll(attention.unplaced());
        forgoing.removeIf(id -> {
            DeploymentState state = deployments.get(id);
            if (state == null || !state.isDeployed()) {
                return true;
            }
            if (state.need(needed.applyAsInt(id))) {
                attention.touch(id);
            }
            return state.forgone() == 0;
        });
    }

    /** Sets where to look what replicas reserve when their target changes. Until this is called, it is all that they declare. */
    public void setReservations(BiFunction<DeploymentId, Integer, Reservation> source) {
        reservations = source;
    }

    /** Changes what the replicas of a deployment reserve. */
    public void reserve(DeploymentId deployment, Reservation reservation) {
        DeploymentState state = deployments.get(deployment);
        if (state != null && state.setReservation(reservation)) {
            attention.touch(deployment);
        }
    }

    /** Whether an idle replica takes next to nothing from other deployments. */
    public boolean isLight(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state != null && state.isDeployed() && state.isLight();
    }

    /** As of the latest plan. */
    public SharedRoom sharing() {
        return new SharedRoom(
                hosts,
                deployments,
                attention.unplaced(),
                id -> isLocal(id) ? localPools.hosts(id).keySet() : null);
    }

    /** What the reachable hosts have measured. */
    public Map<ProcessId, HostUse> uses() {
        Map<ProcessId, HostUse> uses = new LinkedHashMap<>();
        for (Host host : hosts.all()) {
            HostUse use = host.use();
            if (use != null && host.isReachable()) {
                uses.put(host.id(), use);
            }
        }
        return uses;
    }

    /** The same for the hosts of one deployment, which are few among those of a large cluster. */
    public List<HostUse> usesOfHostsWith(DeploymentId deployment) {
        return (isLocal(deployment)
                        ? hostsOfPools(deployment)
                        : state(deployment).allReplicas().stream()
                                .map(Replica::host)
                                .distinct())
                .filter(Host::isReachable)
                .flatMap(host -> Stream.ofNullable(host.use()))
                .toList();
    }

    private Stream<Host> hostsOfPools(DeploymentId deployment) {
        Set<ProcessId> theirs = localPools.hosts(deployment).keySet();
        return hosts.all().stream().filter(host -> theirs.contains(host.id()));
    }

    /** Whether its actors are those of {@link LocalPools}. */
    public boolean isLocal(DeploymentId deployment) {
        return local.contains(deployment);
    }

    /** Whether a further node would get none of its actors. An entry says that before the program has created its pool. */
    public boolean needsNoNodes(DeploymentId deployment) {
        return isLocal(deployment) || declaredLocal.contains(deployment);
    }

    public LocalPools localPools() {
        return localPools;
    }

    /** To be called after {@link #hostReported} has had news. */
    public void localPoolsReported(ProcessId process, List<LocalPoolCounts> changed, boolean hasOtherHandlers) {
        boolean hasFurther = changed.stream().anyMatch(counts -> !localPools.has(counts.deployment()));
        for (LocalPoolCounts counts : changed) {
            localPools.reported(process, counts, latestMicros);
            attention.routingChanged(counts.deployment());
        }
        if (hasFurther || hasOtherHandlers) {
            reviewLocal();
        }
    }

    /** In an update that spreads a pool over nodes, the new nodes have registered its actor, and need replicas. */
    private void reviewLocal() {
        Set<DeploymentId> before = local;
        local = localPools.deployments().stream()
                .filter(id -> hosts.all().stream()
                        .noneMatch(host ->
                                !host.handlers().isAny() && host.handlers().has(id)))
                .collect(Collectors.toSet());
        before.forEach(attention::routingChanged);
        local.forEach(attention::routingChanged);
    }

    /** Whether a host has more of its replicas than their declared CPU would allow. */
    public boolean isCrowded(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state != null && state.isDeployed() && state.isCrowded();
    }

    /** Running replicas that must move, since their reservations have grown. */
    public int outgrown(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? 0 : state.count(replica -> replica.isRunning() && replica.hasOutgrownHost());
    }

    /** By deployment, its part of the CPU use that its hosts cannot assign. */
    public Map<DeploymentId, Double> unassignedCpu() {
        Map<DeploymentId, Double> parts = new HashMap<>();
        hosts.all().forEach(host -> host.divideUnassignedCpu(parts));
        return parts;
    }

    /** Sets the node pools, before the first host reports. */
    public void setSupply(NodeSupply pools) {
        hosts.setSupply(pools);
    }

    /** Sets where to look whether a deployment's calls are answered. */
    public void setCalls(Function<DeploymentId, Hang.Calls> source) {
        reconciler.setCalls(source);
    }

    /** Names this controller's process, which first starts avoid. */
    public void runsController(ProcessId process) {
        hosts.runsController(process);
    }

    /** Notes the path of a pool with {@code router = swell}. A node gets the deployment's actor by creating that pool. */
    public void replacesPool(DeploymentId deployment, String path, boolean isLocal) {
        if (isLocal) {
            declaredLocal.add(deployment);
        }
        replacedPools.put(deployment, path);
        DeploymentState known = deployments.get(deployment);
        if (known != null) {
            known.replaces(path);
        }
    }

    /** Notes a controller node before it reports. */
    public void mayRunController(ProcessId process) {
        hosts.mayRunController(process);
    }

    /** Notes a member's {@linkplain Host#upNumber age}, before or after it reports. */
    public void setUpNumber(ProcessId process, int upNumber) {
        events.setUpNumber(process, upNumber);
    }

    /**
     * The host gets no more replicas. Its own are replaced, and then drain without a deadline.
     *
     * @param destinations by deployment, a host with room for each replacement
     * @param evicts whether they also drain if no replacement finds room and no node can be added
     */
    public void close(ProcessId process, Map<DeploymentId, List<ProcessId>> destinations, boolean evicts) {
        destinations.forEach(reconciler::addDestinations);
        events.setClosed(process, true, evicts);
    }

    /** The host takes replicas again, and keeps those that do not drain yet. */
    public void open(ProcessId process) {
        events.setClosed(process, false, false);
    }

    /** The answers of the {@link NodeSupply} may have changed. */
    public void supplyChanged() {
        attention.touchUnplaced();
    }

    /** Whether the deployment has replicas without room, for which a pool adds a node. */
    public boolean awaitsNode(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state != null && RollingUpdate.awaitsNode(state, hosts);
    }

    /** Takes in what a host has measured. */
    public void hostUsed(ProcessId process, HostUse use) {
        if (hosts.used(process, use)) {
            attention.touchUnplaced();
        }
    }

    /** What the hosts of a deployment have measured. */
    public ProcessorUse processors(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        if (isLocal(deployment)) {
            Map<ProcessId, Integer> running = localPools.hosts(deployment);
            return Host.processorsOf(
                    deployment,
                    hostsOfPools(deployment)
                            .collect(Collectors.toMap(host -> host, host -> running.getOrDefault(host.id(), 0))));
        }
        return state == null ? new ProcessorUse(deployment) : state.processors();
    }

    /** Grows when a host joins, leaves, is sealed or is gone. */
    public long hostNews() {
        return events.news();
    }

    /**
     * What the node planner sees.
     *
     * @param needed replicas of a deployment for which nodes are bought
     * @param hasOwnReserve whether a deployment's policy plans for the start of a node
     */
    public FleetSnapshot snapshot(ToIntFunction<DeploymentId> needed, Predicate<DeploymentId> hasOwnReserve) {
        return FleetSnapshot.of(hosts, deployments.values(), needed, hasOwnReserve, latestMicros);
    }

    /** Adds members that may have replicas, until {@link #hostGone}. The fleet is complete once each has reported. */
    public void hostsExpected(Set<ProcessId> processes) {
        hosts.expect(processes);
        settle();
    }

    /** Hosts were asked for their inventories, and get the full time to answer. */
    public void hostsAsked(long nowMicros) {
        hosts.keepWaiting(nowMicros);
    }

    /** Whether the process is a member that may run replicas. A report of any other may be the last one of a process that has left. */
    public boolean isHost(ProcessId process) {
        return hosts.isExpected(process);
    }

    /**
     * Takes in a report. It has no effect if it is old, builds on one that is not known, or comes from a host that is
     * gone.
     */
    public Reception hostReported(HostChanges changes, long nowMicros) {
        latestMicros = Math.max(latestMicros, nowMicros);
        Reception reception = hosts.receive(changes);
        if (reception == Reception.NEWS) {
            events.reported(changes, latestMicros);
            settle();
        }
        return reception;
    }

    /** A host has answered of which versions replicas can start there. */
    public void handlersChecked(ProcessId process, Map<String, String> problems) {
        events.handlersChecked(process, problems);
    }

    /** By host, why replicas of that version cannot start there. */
    public Map<ProcessId, String> unable(String version) {
        return hosts.unable(version);
    }

    /** No new replicas are placed there, and orders to it wait. Its replicas count for 10 s more, and are then replaced. */
    public void hostUnreachable(ProcessId process) {
        events.setReachable(process, false, latestMicros);
    }

    public void hostReachable(ProcessId process) {
        events.setReachable(process, true, latestMicros);
    }

    /** The host was removed from the cluster. Its lost replicas do not count as failures, but may become suspects. */
    public void hostGone(ProcessId process, long nowMicros) {
        latestMicros = Math.max(latestMicros, nowMicros);
        events.gone(process, latestMicros);
        localPools.hostGone(process);
        reviewLocal();
        settle();
    }

    /** The orders to send now, in order. Only plans deployments that changed or are due. */
    public List<ReplicaOperation> plan(long nowMicros) {
        latestMicros = Math.max(latestMicros, nowMicros);
        settle();
        events.advance(latestMicros);
        OrderBook orders = new OrderBook(timing.orderTimeoutMicros());
        do {
            Set<DeploymentState> changed = new LinkedHashSet<>();
            for (DeploymentId next = attention.next(latestMicros); next != null; next = attention.next(latestMicros)) {
                DeploymentState deployment = deployments.get(next);
                if (deployment != null) {
                    reconciler.endUnwanted(deployment, latestMicros); // which may free room that others wait for
                    changed.add(deployment);
                }
            }
            reconciler.startMissing(changed, latestMicros);
            changed.forEach(deployment -> finish(deployment, orders));
            lines.advance(latestMicros);
            if (attention.isEmpty()) {
                floors.review(events.news(), latestMicros);
            }
        } while (spread() || !attention.isEmpty());
        return orders.all();
    }

    /** Whether replicas have begun to move. */
    private boolean spread() {
        if (spreading.dueMicros() <= latestMicros) {
            spreading.start(deployments());
        }
        boolean begun = false;
        while (spreading.hasNext(hosts.replicas())) {
            DeploymentState deployment = deployments.get(spreading.next());
            if (deployment != null && reconciler.move(deployment, latestMicros)) {
                spreading.begun(deployment.id());
                attention.touch(deployment.id());
                begun = true;
            }
        }
        return begun;
    }

    private void finish(DeploymentState deployment, OrderBook orders) {
        reconciler.drainAndTry(deployment, latestMicros);
        long next = orders.write(deployment, latestMicros);
        next = Math.min(next, deployment.inquiry().endsMicros(timing.orderTimeoutMicros()));
        next = Math.min(next, deployment.lacksHandlerMicros());
        next = Math.min(next, deployment.homes().dueMicros());
        next = Math.min(next, RollingUpdate.nextStuckMicros(deployment, latestMicros));
        attention.schedule(deployment.id(), Math.min(next, deployment.hang().dueMicros()));
        if (spreading.isMoving(deployment.id()) && !deployment.isMoving() && deployment.isAtRest()) {
            spreading.ended(deployment.id(), deployment.hasMoved());
        }
        if (spreading.mayMoveUrgently(deployment.id()) && reconciler.moveToSecondHost(deployment, latestMicros)) {
            spreading.begunUrgently(deployment.id());
            attention.touch(deployment.id());
        }
        floors.planned(deployment);
        if (!deployment.isDeployed() && deployment.isEmpty()) {
            attention.forget(deployment.id());
            spreading.forget(deployment.id());
            deployments.remove(deployment.id());
        }
    }

    /** By deployment with replicas that began to run since the last call, the time from the order of each until then. */
    public Map<DeploymentId, List<Duration>> takeColdStarts() {
        return attention.takeColdStarts();
    }

    /**
     * The time from the command to the deployment's latest replica until it ran; empty if this fleet has ordered none. Also empty for a
     * server for which Swell only advises: its replicas wait for the rest of a start that something else has ordered.
     */
    public Optional<Duration> latestStart(DeploymentId deployment) {
        if (isLocal(deployment)) {
            return localPools.latestStart(deployment);
        }
        DeploymentState state = deployments.get(deployment);
        return state == null || advised.contains(deployment) ? Optional.empty() : state.latestStart();
    }

    /** The time from then until a replica was warm; empty if this fleet has not seen a whole warm-up. */
    public Optional<Duration> latestWarmUp(DeploymentId deployment) {
        return Optional.ofNullable(deployments.get(deployment)).flatMap(DeploymentState::latestWarmUp);
    }

    /** New questions to hosts. A lost one only delays a drain. */
    public Set<Question> takeQuestions() {
        return attention.takeQuestions();
    }

    /** When {@link #plan} is due though nothing happens; {@link Long#MAX_VALUE} for never. */
    public long dueMicros() {
        long due = Math.min(spreading.dueMicros(), hosts.settledAtMicros());
        due = Math.min(due, Math.min(events.dueMicros(), floors.dueMicros()));
        due = Math.min(due, Math.min(lines.dueMicros(latestMicros), began ? quarantine.dueMicros() : Micros.NEVER));
        return attention.isEmpty() ? Math.min(attention.dueMicros(), due) : latestMicros;
    }

    /**
     * Whether all expected hosts have reported. Before that, no replica is started or drained, and no routes are
     * published.
     */
    public boolean isComplete() {
        return hosts.wasComplete();
    }

    /** Deployments whose routes changed since the last call; none before {@link #isComplete}. */
    public Set<DeploymentId> takeRoutingChanges() {
        return isComplete() ? attention.takeRoutingChanges() : Set.of();
    }

    /** In order of replica. */
    public List<RoutableReplica> routable(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? List.of() : RoutableReplica.of(state, false);
    }

    /** Sets whether the deployment's replicas are workers, which drain without a deadline. */
    public void setWorkers(DeploymentId deployment, boolean areWorkers) {
        reconciler.setWorkers(deployment, areWorkers);
    }

    /** Canaries do not count, since they stand beside the target. */
    public ActorStates actors(DeploymentId deployment) {
        if (isLocal(deployment)) {
            return localPools.states(deployment);
        }
        DeploymentState state = deployments.get(deployment);
        if (state == null
                || state.countWithIdle(replica -> replica.hasWindow()
                                || replica.isOfRouters()
                                || replica.sickness().isPresent())
                        == 0) {
            return ActorStates.NONE;
        }
        Predicate<Replica> runs = replica -> replica.isRunning() && !state.isTried(replica);
        Predicate<Replica> stays = replica -> replica.flaw().isEmpty() && !replica.mustMove();
        return new ActorStates(
                state.countWithIdle(runs.and(Replica::hasWindow)) > 0,
                state.countWithIdle(runs.and(Replica::isStuck)),
                state.countWithIdle(runs.and(stays).and(Replica::isSuspect)),
                state.countWithIdle(runs.and(Replica::hasWindow).and(Replica::isOfRouters)) > 0,
                IdleActors.count(state));
    }

    /** Running ones first, and those that have been sick for longest. */
    public List<SickReplica> sick(DeploymentId deployment, long now) {
        if (isLocal(deployment)) {
            return localPools.sick(deployment, now);
        }
        DeploymentState state = deployments.get(deployment);
        return state == null
                ? List.of()
                : state
                        .withIdle(replica -> replica.drainsStuck()
                                || (replica.isRunning() && replica.sickness().isPresent()))
                        .stream()
                        .sorted(Comparator.comparing(Replica::isDraining).thenComparingLong(Replica::sickSinceMicros))
                        .map(replica -> new SickReplica(
                                replica.id(),
                                replica.host().id().address(),
                                replica.sickness().orElseThrow(),
                                Math.max(0, now - replica.sickSinceMicros()) / 1_000_000,
                                replica.isDraining()))
                        .toList();
    }

    /** Those of all its present replicas. */
    public MessageFindings findings(DeploymentId deployment) {
        if (isLocal(deployment)) {
            return localPools.findings(deployment);
        }
        DeploymentState state = deployments.get(deployment);
        return state == null
                ? MessageFindings.NONE
                : state.withIdle(replica -> !replica.findings().equals(MessageFindings.NONE)).stream()
                        .map(Replica::findings)
                        .reduce(MessageFindings.NONE, MessageFindings::plus);
    }

    /** Running replicas whose code is still slow. */
    public int warming(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? 0 : state.countWithIdle(Replica::isWarming);
    }

    public boolean hasWorkers(DeploymentId deployment) {
        return reconciler.hasWorkers(deployment);
    }

    /** Sets the size of a scale target, which counts as its running replicas; empty if it is none any more. */
    public void setTargetSize(DeploymentId deployment, OptionalInt size) {
        size.ifPresentOrElse(known -> targetSizes.put(deployment, known), () -> targetSizes.remove(deployment));
        attention.routingChanged(deployment);
    }

    public int running(DeploymentId deployment) {
        if (isLocal(deployment)) {
            return localPools.actors(deployment).running();
        }
        Integer size = targetSizes.get(deployment);
        if (size != null) {
            return size;
        }
        DeploymentState state = deployments.get(deployment);
        return state == null ? 0 : state.countWithIdle(replica -> replica.isRunning() && !state.isTried(replica));
    }

    /** Of the running replicas, the actors that the load does not need. */
    public int idle(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? 0 : state.countWithIdle(replica -> replica.isRunning() && replica.isIdle());
    }

    /** The same numbers as in {@link #of}, at less cost. */
    public ReplicaCounts counts(DeploymentId deployment) {
        if (isLocal(deployment)) {
            LocalPoolCounts.Actors actors = localPools.actors(deployment);
            return new ReplicaCounts(actors.starting(), actors.running(), actors.draining());
        }
        if (targetSizes.containsKey(deployment)) {
            return new ReplicaCounts(0, running(deployment), 0);
        }
        DeploymentState state = deployments.get(deployment);
        return state == null ? ReplicaCounts.NONE : state.counts();
    }

    /** Replicas that are wanted, but fit on no host. */
    public int pending(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? 0 : state.pending();
    }

    /** Deployments with replicas that are wanted, but fit on no host. */
    public Set<DeploymentId> unplaced() {
        return attention.unplaced();
    }

    /** Whether its replicas can start; the same as in {@link #of}, as are the two above. */
    public boolean canStart(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null || FleetView.health(state, false, latestMicros) != DeploymentHealth.UNHEALTHY;
    }

    /** As in {@link #of}, but without the cost of its words. */
    public DeploymentHealth health(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null
                ? DeploymentHealth.HEALTHY
                : FleetView.health(
                        state,
                        advised.contains(deployment)
                                || FleetView.arrival(state, hosts).isPresent(),
                        latestMicros);
    }

    /** Whether the deployment may be what crashes nodes, or what leaks on one. */
    public boolean isSuspected(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state != null && FleetView.isSuspected(state);
    }

    /** The replicas that a deployment should have, without those that were {@link #forgoUnneeded given up}. */
    public int target(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? 0 : state.target();
    }

    public boolean hasAllTargets() {
        return deployments.values().stream().allMatch(each -> !each.isDeployed() || each.hasTarget());
    }

    /** Whether replicas are being moved to hosts that have joined. */
    public boolean isSpreading() {
        return spreading.isUnderWay();
    }

    /** Hosts that have reported or are expected to. */
    public int members() {
        return hosts.members();
    }

    /** Hosts that have reported and do not leave. */
    public int stayingHosts() {
        return (int) hosts.all().stream().filter(host -> !host.isLeaving()).count();
    }

    /** Open hosts that run this server. They get requests whether they have a replica or not. */
    public int hostsServing(DeploymentId server) {
        DeploymentState state = deployments.get(server);
        return state == null ? 0 : FleetView.serving(state, hosts).size();
    }

    /** The least target that explains the running replicas. Those that must go and their replacements do not add up. */
    public int provenTarget(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        if (state == null) {
            return 0;
        }
        int running = state.count(replica -> replica.isRunning() && !state.isTried(replica));
        int staying = state.count(replica -> replica.isRunning() && state.isCurrent(replica) && !replica.mustMove());
        return Math.max(staying, running - staying);
    }

    /** Replicas that run or start, which a new controller adopts if no target was saved. */
    public int observedTarget(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? 0 : state.count(replica -> replica.isServing() && !state.isTried(replica));
    }

    /** Whether replicas run that an earlier controller has started. */
    public boolean hasAdopted() {
        return deployments.values().stream().anyMatch(each -> each.count(Replica::isAdopted) > 0);
    }

    /** Every host that has reported, in order of process. */
    public List<HostStatus> rooms() {
        return hosts.all().stream().map(Host::room).toList();
    }

    public FleetView of(DeploymentId deployment) {
        if (isLocal(deployment)) {
            return localPools.view(
                    deployment,
                    usesOfHostsWith(deployment).stream()
                            .anyMatch(use -> use.usedUp()
                                    && CallUse.of(deployment, List.of(use)).cpu() > use.cpu() / 2));
        }
        DeploymentState state = deployments.get(deployment);
        return state == null
                ? FleetView.NOTHING
                : FleetView.of(
                        state,
                        hosts,
                        reconciler.permit(state, latestMicros),
                        advised.contains(deployment),
                        latestMicros);
    }

    /** Sets the servers for which Swell only advises. A lack of their nodes is no fault. */
    public void setAdvised(Set<DeploymentId> servers) {
        advised = servers;
    }

    /** Deployments that are deployed or have replicas, in order of name. */
    public Set<DeploymentId> deployments() {
        return new TreeSet<>(deployments.keySet());
    }

    private void settle() {
        if (!began && hosts.isComplete(latestMicros)) {
            began = true;
            new TreeSet<>(deployments.keySet()).forEach(attention::touch);
        }
        if (began) {
            quarantine.review(latestMicros);
        }
    }

    private DeploymentState state(DeploymentId deployment) {
        return deployments.computeIfAbsent(deployment, id -> {
            DeploymentState state = new DeploymentState(id, attention, new StartBackoff(timing, random));
            state.replaces(replacedPools.getOrDefault(id, ""));
            return state;
        });
    }
}
