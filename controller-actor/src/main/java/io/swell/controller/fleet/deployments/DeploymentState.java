package io.swell.controller.fleet.deployments;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.crashes.Restraint;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife;
import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The target of one deployment and the state of its replicas. Those on {@link Host#isAbsent absent} hosts are only in {@link #allReplicas},
 * so no rule counts them or drains them. {@linkplain Replica#isIdle Idle} ones are left out too, except by {@link #withIdle}, until they drain.
 */
public final class DeploymentState {

    private static final double LIGHT_BYTES = 32 << 20;

    /** Drain timeout of replicas whose template is not known any more; their host has its own. */
    private static final Duration UNKNOWN_GRACE = Duration.ofMinutes(10);

    private static final int UNSET = -1;

    private final DeploymentId id;
    private final Attention attention;
    private final StartBackoff backoff;
    private final Hang hang = new Hang();
    private final Homes homes = new Homes();
    private final TrackRecord trackRecord = new TrackRecord();
    private final BusyInquiry inquiry = new BusyInquiry();
    private final Reconfiguration reconfiguration = new Reconfiguration();
    private final List<Replica> replicas = new ArrayList<>(1);
    private @Nullable ReplicaTemplate wanted;
    /** Templates of other versions that replicas may have; usually none. */
    private List<ReplicaTemplate> older = List.of();

    private @Nullable ReplicaTrial trial;
    private @Nullable Duration latestStart;
    private @Nullable Duration latestWarmUp;
    private long warmedMicros;

    /** A replica beyond the target that will replace another one. */
    private @Nullable Replica mover;

    private boolean movesToSecondHost;

    private int target = UNSET;
    /** Replicas of the target that found no room and that the load does not need; they are not started. */
    private int forgone;

    private IdleTerms idleTerms = IdleTerms.NONE;
    private BroadcastHold broadcastHold = BroadcastHold.NONE;
    private Reservation reservation = Reservation.FULL;
    private int pending;
    private String shortage = "";
    private String misfit = "";
    private long withoutHandlerMicros = Micros.NEVER;
    private boolean lacksHandler;
    private String replacedPool = "";
    private int roomOwed;

    public DeploymentState(DeploymentId id, Attention attention, StartBackoff backoff) {
        this.id = id;
        this.attention = attention;
        this.backoff = backoff;
    }

    public DeploymentId id() {
        return id;
    }

    public StartBackoff backoff() {
        return backoff;
    }

    public TrackRecord trackRecord() {
        return trackRecord;
    }

    /** Of the present version. */
    public Restraint restraint() {
        return wanted == null ? Restraint.NONE : trackRecord.restraint(wanted.version());
    }

    public Neighbours neighbours(ReplicaTemplate template) {
        if (template.isDedicated()) {
            return new Neighbours(id.name(), true);
        }
        String suspects = trackRecord.restraint(template.version()).group();
        return suspects.isEmpty() ? Neighbours.ORDINARY : new Neighbours(suspects, false);
    }

    public void regroup() {
        replicas.forEach(replica -> replica.setNeighbours(neighbours(templateOf(replica.version()))));
    }

    /** Whether older replicas must stay, since the present version may not last. */
    public boolean isInDoubt() {
        return backoff.hasEarlyCrashes() || !restraint().equals(Restraint.NONE);
    }

    /** Takes the largest size that the hosts of its running replicas have measured. It is not lowered while one of them still measures. */
    public void measureHeap() {
        double bytes = withIdle(Replica::isRunning).stream()
                .mapToDouble(each -> each.host().heapOf(id))
                .max()
                .orElse(0);
        boolean isFinal = count(each -> each.isRunning() && each.host().isMeasuring()) == 0;
        if (trackRecord.measured(bytes, isFinal)) {
            holdAnew();
            attention.touchUnplaced();
        }
    }

    public Homes homes() {
        return homes;
    }

    public Hang hang() {
        return hang;
    }

    public Reconfiguration reconfiguration() {
        return reconfiguration;
    }

    public void deploy(ReplicaTemplate template) {
        if (template.equals(wanted)) {
            return;
        }
        older = templates().filter(known -> isInUse(known.version())).toList();
        wanted = template;
        trackRecord.retain(version -> isInUse(version) || version.equals(template.version()));
        reconfiguration.restart();
        endTrial();
        replicas.forEach(replica -> replica.hold(reservedBy(replica)));
        attention.touchUnplaced(); // they may hold less now
        backoff.reset();
        roomOwed = 0;
    }

    private Stream<ReplicaTemplate> templates() {
        return Stream.of(Stream.ofNullable(wanted), Stream.ofNullable(tried()), older.stream())
                .flatMap(each -> each);
    }

    /** Runs some replicas of another version beside those of the target. */
    public void tryOut(ReplicaTemplate template, int count) {
        if (trial == null || !template.equals(trial.template())) {
            trial = new ReplicaTrial(template);
        }
        trial.setReplicas(count);
    }

    /** Replicas of the version on trial are outdated from now on, unless it was deployed. */
    public void endTrial() {
        ReplicaTemplate tried = tried();
        if (tried != null) {
            if (!tried.equals(wanted)) {
                reconfiguration.reject(tried.version());
            }
            older = templates().filter(known -> !known.equals(wanted)).toList();
            trial = null;
        }
    }

    public Optional<ReplicaTrial> trial() {
        return Optional.ofNullable(trial);
    }

    public Optional<ReplicaTrial> trialOf(String version) {
        return trial().filter(each -> each.template().version().equals(version));
    }

    /** Null without a trial. */
    public @Nullable ReplicaTemplate tried() {
        return trial == null ? null : trial.template();
    }

    public boolean isTried(Replica replica) {
        return trial != null && trial.template().version().equals(replica.version());
    }

    private boolean isInUse(String version) {
        return replicas.stream().anyMatch(replica -> replica.version().equals(version));
    }

    /** Starts no longer wait because of failures on that host, or for room on it. */
    public void hostGone(ProcessId host) {
        backoff.hostGone(host);
        roomOwed = 0;
    }

    public void remove() {
        older = templates().toList();
        wanted = null;
        endTrial();
        target = UNSET;
        forgone = 0;
        inquiry.end();
        hang.end();
        setPending(0, "");
        backoff.reset();
    }

    public boolean isDeployed() {
        return wanted != null;
    }

    /** Only while {@link #isDeployed()}. */
    public ReplicaTemplate template() {
        return requireNonNull(wanted);
    }

    /**
     * The template of that version. If it is older than this controller and not known, the present one is assumed, with
     * a long drain timeout.
     */
    public ReplicaTemplate templateOf(String version) {
        if (wanted != null && wanted.version().equals(version)) {
            return wanted;
        }
        if (trial != null && trial.template().version().equals(version)) {
            return trial.template();
        }
        for (ReplicaTemplate known : older) {
            if (known.version().equals(version)) {
                return known;
            }
        }
        ResourceAmounts size = wanted == null ? ResourceAmounts.NONE : wanted.resources();
        return new ReplicaTemplate(version, size, UNKNOWN_GRACE, version, wanted != null && wanted.isDedicated());
    }

    /** Whether it has the present version, or is about to get it, and no problem. */
    public boolean isCurrent(Replica replica) {
        return wanted != null
                && (wanted.version().equals(replica.version()) || reconfiguration.awaits(replica, this))
                && replica.flaw().isEmpty();
    }

    public boolean isOlder(Replica replica) {
        return wanted != null && !wanted.version().equals(replica.version()) && !isTried(replica);
    }

    /** Whether it must be replaced, because of its version or a problem. */
    public boolean isOutdated(Replica replica) {
        return wanted != null && !isCurrent(replica) && !isTried(replica);
    }

    public void setTarget(int replicaCount) {
        forgone = Math.max(0, forgone - Math.max(0, target - replicaCount));
        target = replicaCount;
    }

    public IdleTerms idleTerms() {
        return idleTerms;
    }

    /** Returns whether that is a change. */
    public boolean setIdleTerms(IdleTerms terms) {
        boolean isChange = !terms.equals(idleTerms);
        idleTerms = terms;
        return isChange;
    }

    public BroadcastHold broadcastHold() {
        return broadcastHold;
    }

    /** A move that has begun ends: its new replica is one like the others. */
    public void setBroadcastHold(BroadcastHold hold) {
        broadcastHold = hold;
        mover = null;
        attention.touch(id);
        attention.routingChanged(id);
    }

    /** {@linkplain Replica#isPinned Pins} all actors for broadcasts, and else those that its {@link Homes} want. */
    public void pin() {
        Map<Host, Integer> kept = new HashMap<>();
        for (Replica replica : homes.nodes().isEmpty() ? replicas : bestFirst()) {
            boolean isPinned = replica.isServing()
                    && (broadcastHold != BroadcastHold.NONE
                            || (!homes.nodes().isEmpty()
                                    && kept.merge(replica.host(), 1, Integer::sum)
                                            <= homes.wanted(replica.host().id(), target())));
            if (replica.isIdle() && isPinned != replica.isPinned()) {
                attention.routingChanged(id);
            }
            replica.setPinned(isPinned);
        }
    }

    private List<Replica> bestFirst() {
        return replicas.stream()
                .sorted(Comparator.comparing((Replica it) -> !isCurrent(it)).thenComparingLong(Replica::number))
                .toList();
    }

    /** Of the replicas that are needed, those for which nodes may be added. A further node is of no use to a broadcast or to a home's backlog. */
    public int worthNodes(int needed) {
        double share = broadcastHold == BroadcastHold.STARTING ? 0 : homes.mobileShare();
        return share == 1 ? needed : Math.min(needed, Math.max(Math.max(1, placed()), (int) Math.ceil(needed * share)));
    }

    /** Marks an actor as idle, or as needed again. */
    public void setIdle(Replica replica, boolean isIdle) {
        replica.setIdle(isIdle);
        if (replica.isPinned()) {
            attention.routingChanged(id); // the autoscaler counts the idle actors of homes
        }
        replica.hold(reservedBy(replica));
        if (isIdle) {
            mover = replica.equals(mover) ? null : mover;
            attention.touchUnplaced();
        }
    }

    /** The idle actors that start or run. */
    public List<Replica> idle() {
        return withIdle(replica -> replica.isIdle() && replica.isServing());
    }

    /** Replicas of its minimum that must not all be on one node; 0 for none. */
    public int redundant() {
        return reservation.redundant();
    }

    /** Whether its replicas are the actors of routers. */
    public boolean isOfRouters() {
        for (Replica replica : replicas) {
            if (replica.isOfRouters() && !isTried(replica) && !replica.host().isAbsent()) {
                return true;
            }
        }
        return false;
    }

    /** Whether its replicas stay on two hosts as long as it has two. */
    public boolean prefersTwoHosts() {
        return redundant() > 0 || isOfRouters();
    }

    /** Returns whether that is a change. */
    public boolean setReservation(Reservation changed) {
        if (changed.equals(reservation)) {
            return false;
        }
        reservation = changed;
        holdAnew();
        return true;
    }

    /** What a replica of that template reserves now. */
    public ResourceAmounts reserved(ReplicaTemplate template) {
        return trackRecord.withHeap(reservedAsDeclared(template));
    }

    /** The same for an idle actor. The actors that are needed reserve the CPU of all messages. */
    public ResourceAmounts reservedIfIdle(ReplicaTemplate template) {
        return reservation.mayShare() ? Reservation.withoutCpu(reserved(template)) : reserved(template);
    }

    private ResourceAmounts reservedBy(Replica replica) {
        ReplicaTemplate template = templateOf(replica.version());
        return replica.isIdle() ? reservedIfIdle(template) : reserved(template);
    }

    public ResourceAmounts reservedAsDeclared(ReplicaTemplate template) {
        return misfit.isEmpty() ? reservation.of(template.resources()) : template.resources();
    }

    /** Whether its replicas share their nodes and CPUs, and need nothing else but a little memory. */
    public boolean isLight() {
        ResourceAmounts each = reserved(template());
        return reservation.mayShare()
                && neighbours(template()).equals(Neighbours.ORDINARY)
                && Packing.memory(each) <= LIGHT_BYTES
                && each.amounts().keySet().stream()
                        .allMatch(kind -> kind.equals(Packing.CPU) || kind.equals(Packing.MEMORY));
    }

    /** Replicas that drain keep what they hold. */
    private void holdAnew() {
        for (Replica replica : replicas.stream().filter(Replica::isServing).toList()) {
            ResourceAmounts amounts = reservedBy(replica);
            double growth = Packing.cpu(amounts) - Packing.cpu(replica.held());
            replica.hold(amounts);
            if (growth > 0 && !replica.isIdle()) {
                replica.grow();
            } else if (growth < 0) {
                attention.touchUnplaced();
            }
        }
    }

    /** Lets other replicas have the processors that this one reserves. */
    public void releaseCpu(Replica replica) {
        Map<String, Double> rest = new HashMap<>(replica.held().amounts());
        if (rest.remove(Packing.CPU) != null) {
            replica.hold(new ResourceAmounts(rest));
            attention.touchUnplaced();
        }
    }

    /** The first ones that do not fit must move, so the least busy are checked first. */
    public void checkFit(long now) {
        replicas.stream()
                .filter(Replica::hasGrown)
                .sorted(Comparator.comparingInt(Replica::requestsAtRisk))
                .forEach(replica ->
                        replica.checkFit(templateOf(replica.version()).resources(), reservation.mayShare(), now));
    }

    /**
     * Whether a replica may start on a host whose processors are all reserved. Otherwise a deployment that has given up its processors
     * could lose its only replica to a crash, or never be updated.
     */
    public boolean mayOverbook() {
        return reservation.mayShare()
                && misfit.isEmpty()
                && placed() <= 1
                && count(replica -> replica.isServing()
                                && isCurrent(replica)
                                && !replica.host().isVacated())
                        == 0;
    }

    /** Whether a missing replica needs no free processors, since it mostly waits. A replica that must move does. */
    public boolean needsNoProcessors() {
        return reservation.mayOverbook()
                && misfit.isEmpty()
                && count(replica -> replica.isServing()
                                && isCurrent(replica)
                                && !replica.host().isVacated())
                        < target();
    }

    /** The target as it was set. It has no idle actors. */
    public int fullTarget() {
        return target;
    }

    public int forgone() {
        return forgone;
    }

    /** Gives up replicas without room as far as the load does not need them, or takes them back. Returns whether that changed. */
    public boolean need(int replicaCount) {
        int before = forgone;
        int withoutRoom = pending > 0 ? Math.max(forgone, target - placed()) : forgone;
        forgone = Math.max(0, Math.min(withoutRoom, target - replicaCount));
        return forgone != before;
    }

    /** Replicas that start or run on hosts that keep them. */
    public int placed() {
        return count(replica -> replica.isServing() && !isTried(replica) && !replica.mustMove());
    }

    /** Until a target has been set, the observed replicas are kept. */
    public boolean hasTarget() {
        return target != UNSET;
    }

    public int target() {
        return hasTarget() ? target - forgone : count(replica -> replica.isServing() && !isTried(replica));
    }

    public void setPending(int replicaCount, String why) {
        if (shortage.isEmpty() != why.isEmpty()) {
            attention.routingChanged(id); // its routes say why no replica runs
        }
        pending = replicaCount;
        shortage = why;
        attention.setUnplaced(id, replicaCount > 0);
    }

    /** Notes why a replica fits on no host, even an empty one; blank if it fits. */
    public void setMisfit(String why) {
        if (misfit.isEmpty() != why.isEmpty()) {
            attention.routingChanged(id); // its routes say whether it can start
        }
        misfit = why;
    }

    /** What a node needs for a replica of the present version. */
    public Code code() {
        return template().codeOf(id);
    }

    /** Notes whether replicas wait for a handler that no node has, and no pool may bring. */
    public void setWithoutHandler(boolean isWithout, long now) {
        withoutHandlerMicros = isWithout ? Math.min(withoutHandlerMicros, now) : Micros.NEVER;
        boolean lacks = isWithout && now - withoutHandlerMicros >= Host.REGISTERS_MICROS;
        if (lacks != lacksHandler) {
            lacksHandler = lacks;
            attention.routingChanged(id); // its routes say whether it can start
        }
    }

    /** Whether that has lasted longer than a program takes to register its handlers. */
    public boolean lacksHandler() {
        return lacksHandler;
    }

    /** Notes the path of the pool that it replaces. */
    public void replaces(String pool) {
        replacedPool = pool;
    }

    /** The path of the pool that it replaces, while no node has created that; otherwise empty. */
    public String uncreatedPool() {
        return withoutHandlerMicros == Micros.NEVER ? "" : replacedPool;
    }

    /** When {@link #lacksHandler} becomes true. */
    public long lacksHandlerMicros() {
        return lacksHandler || withoutHandlerMicros == Micros.NEVER
                ? Micros.NEVER
                : withoutHandlerMicros + Host.REGISTERS_MICROS;
    }

    public boolean isServer() {
        return isDeployed() && template().resources().amounts().containsKey(ResourceAmounts.SERVER);
    }

    public String misfit() {
        return misfit;
    }

    public int pending() {
        return pending;
    }

    public String shortage() {
        return shortage;
    }

    /**
     * New replicas for which others were removed to make room, and which have not started yet. Before they have, no
     * more replicas that work are removed.
     */
    public int roomOwed() {
        return roomOwed;
    }

    public void oweRoom(int newReplicas) {
        roomOwed = Math.max(0, newReplicas);
    }

    public void add(Replica replica) {
        replicas.add(replica);
        replica.host().add(replica);
        replica.setNeighbours(neighbours(templateOf(replica.version())));
        replica.hold(reservedBy(replica));
        if (replica.isRunning() || replica.isIdle()) {
            attention.routingChanged(id);
        }
    }

    /** Canaries do not count, since their code may never be deployed. */
    public Optional<Duration> latestStart() {
        return Optional.ofNullable(latestStart);
    }

    public Optional<Duration> latestWarmUp() {
        return Optional.ofNullable(latestWarmUp);
    }

    /** The replicas of a JVM become warm together, and only the oldest has seen all of the warm-up. */
    public void warmedUp(Replica replica, long now) {
        if (!replica.isAdopted() && !isTried(replica) && replica.life() instanceof ReplicaLife.Running running) {
            Duration took = Duration.ofNanos(1_000 * (now - running.sinceMicros()));
            if (latestWarmUp == null || now != warmedMicros || took.compareTo(latestWarmUp) > 0) {
                latestWarmUp = took;
                warmedMicros = now;
            }
        }
    }

    /** Changes the state of a replica. No other method does. */
    public void move(Replica replica, ReplicaLife next) {
        boolean wasRunning = replica.isRunning();
        if (replica.isStarting() && !replica.isAdopted() && next instanceof ReplicaLife.Running running) {
            Duration took = Duration.ofNanos(1_000 * (running.sinceMicros() - replica.knownSinceMicros()));
            attention.started(id, took);
            latestStart = isTried(replica) ? latestStart : took;
        }
        replica.moveTo(next);
        if (wasRunning != replica.isRunning() || replica.isIdle()) {
            attention.routingChanged(id);
        }
    }

    /**
     * Whether the hosts have counted the requests of its running replicas. If not, they are asked, and the deployment
     * is planned again when they answer.
     */
    public boolean knowsHowBusy(long now, long patienceMicros) {
        return inquiry.isAnswered(replicas(Replica::isRunning), host -> attention.ask(host, id), now, patienceMicros);
    }

    public BusyInquiry inquiry() {
        return inquiry;
    }

    /** Whether it has several replicas, and the loss of one host would take them all. */
    public boolean hasAllOnOneHost() {
        if (replicas.size() < 2) {
            return false;
        }
        Host first = replicas.iterator().next().host();
        return replicas.stream().allMatch(replica -> replica.host().equals(first));
    }

    public void addMover(Replica replica) {
        movesToSecondHost = hasAllOnOneHost();
        mover = replica;
        add(replica);
    }

    /** Whether a replica of the first host must give way to the one that moves, however busy it is. */
    public boolean movesToSecondHost() {
        return movesToSecondHost;
    }

    /** Its surplus replicas drain. That ends a move, unless the new replica still starts or warms up. */
    public void surplusRetired() {
        movesToSecondHost &= isMoving();
    }

    /** Whether a replica beyond the target starts or warms up. */
    public boolean isMoving() {
        return mover != null && !mover.host().isAbsent() && (mover.isStarting() || mover.isWarming());
    }

    /** Whether the replica beyond the target serves. */
    public boolean hasMoved() {
        return mover != null && mover.isRunning();
    }

    /** Whether a move has ended: it has succeeded, or may take very long. */
    public boolean isAtRest() {
        return isSettled()
                || pending > 0
                || !isDeployed()
                || isInDoubt()
                || !backoff.trouble().isEmpty();
    }

    /** Whether it has exactly the replicas it should have, without problems. */
    public boolean isSettled() {
        return isDeployed()
                && replicas.stream().filter(DeploymentState::isCounted).count() - count(Replica::drainsLong) == target()
                && restraint().equals(Restraint.NONE)
                && backoff.trouble().isEmpty()
                && replicas.stream()
                        .filter(replica -> isCounted(replica) && !replica.drainsLong())
                        .allMatch(replica -> replica.isRunning() && isCurrent(replica) && !replica.mustMove());
    }

    /** The replica is gone; its resources are free. */
    public void forget(Replica replica) {
        replicas.remove(replica);
        if (replica.equals(mover)) {
            mover = null;
        }
        replica.host().remove(replica);
        if (replica.isRunning() || replica.isIdle()) {
            attention.routingChanged(id);
        }
        attention.touchUnplaced();
    }

    public boolean isEmpty() {
        return replicas.isEmpty();
    }

    public List<Replica> allReplicas() {
        return new ArrayList<>(replicas);
    }

    public List<Replica> replicas(Predicate<Replica> which) {
        return withIdle(replica -> isCounted(replica) && which.test(replica));
    }

    private static boolean isCounted(Replica replica) {
        return !(replica.isIdle() && replica.isServing());
    }

    public List<Replica> withIdle(Predicate<Replica> which) {
        List<Replica> found = new ArrayList<>();
        for (Replica replica : replicas) {
            if (!replica.host().isAbsent() && which.test(replica)) {
                found.add(replica);
            }
        }
        return found;
    }

    public ReplicaCounts counts() {
        return new ReplicaCounts(
                countWithIdle(Replica::isStarting), countWithIdle(Replica::isRunning), count(Replica::isDraining));
    }

    public int count(Predicate<Replica> which) {
        int count = 0;
        for (Replica replica : replicas) {
            count += !replica.host().isAbsent() && isCounted(replica) && which.test(replica) ? 1 : 0;
        }
        return count;
    }

    public int countWithIdle(Predicate<Replica> which) {
        int count = 0;
        for (Replica replica : replicas) {
            count += !replica.host().isAbsent() && which.test(replica) ? 1 : 0;
        }
        return count;
    }

    /**
     * Whether its replicas fail, as opposed to one having failed that is no longer needed. Replicas that wait for their replacement count as
     * running, or one old failure would call off every later move.
     */
    public boolean isFailing() {
        return !backoff.trouble().isEmpty()
                && (backoff.quietAtMicros() != Micros.NEVER
                        || count(replica -> replica.isRunning() && isCurrent(replica)) < target());
    }

    /** Whether further replicas are of use only on hosts with free processors. Replacements and trials take any room. */
    public boolean needsOtherProcessors(Hosts hosts) {
        return hosts.anyIsUsedUp()
                && tried() == null
                && count(replica -> replica.isServing() && (isOutdated(replica) || replica.mustMove())) == 0
                && processors().isStarved();
    }

    public boolean isCrowded() {
        double declared = Packing.cpu(template().resources());
        Map<Host, Integer> byHost = new HashMap<>();
        for (Replica replica : replicas(Replica::isRunning)) {
            double offered = Packing.cpu(replica.host().resources());
            if (byHost.merge(replica.host(), 1, Integer::sum)
                    > Math.max(1, Packing.roomFor(declared, offered, offered))) {
                return true;
            }
        }
        return false;
    }

    /** What the hosts of its running replicas have measured. */
    public ProcessorUse processors() {
        Map<Host, Integer> byHost = new HashMap<>();
        withIdle(Replica::isRunning).forEach(replica -> byHost.merge(replica.host(), 1, Integer::sum));
        return Host.processorsOf(id(), byHost);
    }
}
