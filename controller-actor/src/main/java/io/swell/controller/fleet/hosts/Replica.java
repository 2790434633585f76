package io.swell.controller.fleet.hosts;

import io.swell.controller.fleet.hosts.Holdings.Holding;
import io.swell.controller.fleet.hosts.ReplicaLife.Draining;
import io.swell.controller.fleet.hosts.ReplicaLife.Running;
import io.swell.controller.fleet.hosts.ReplicaLife.Starting;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.protocol.routes.ReplicaPlace;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The controller's record of one replica: its id, its host and its state. */
public final class Replica {

    /**
     * By how much of a replica's declared processors its host may be overbooked before the replica moves. The load of
     * deployments goes up and down, and their common reserve is there to absorb that. For a replica that reserves only a share,
     * it is of the host's processors: callers turn other calls away from a busy host, while a move makes the replica's code cold.
     */
    private static final double TOLERATED_OVERBOOKING = 0.25;

    /** A few calls can reserve so many processors, since hosts do not report such a small use. */
    private static final double SLIGHT_CPU = 1.0 / 16;

    /** A new controller's reservations are settled by then. */
    private static final long LEARNING_MICROS = 60_000_000;

    private final ReplicaId id;
    private String version;
    private final Host host;
    private final long number;
    private long knownSinceMicros;
    private final boolean isAdopted;
    private boolean isQueued;
    private Neighbours neighbours = Neighbours.ORDINARY;
    private ReplicaLife life;
    private ResourceAmounts held = ResourceAmounts.NONE;
    private long shownInSequence;
    private int requestsAtRisk;
    /** Long ago if its host has never counted. */
    private long countedMicros = Long.MIN_VALUE;

    private long blockedMillis;
    private String cycle = "";
    private String onlyLocal = "";
    private MessageFindings findings = MessageFindings.NONE;
    private String flaw = "";
    private boolean isReconfigurable;
    private boolean isWarming;
    private boolean hasWindow;
    private boolean isOfRouters;
    private RouteeTraits routee = RouteeTraits.PLAIN;
    private boolean isIdle;
    private boolean isPinned;
    private boolean isSilent;
    private boolean isWaiting;
    private @Nullable Sickness sickness;
    private long sickSinceMicros;
    private boolean hasGrown;
    private boolean hasOutgrownHost;
    private @Nullable ReplicaPlace place;

    /** @param number grows with every replica: a higher one is newer */
    public Replica(ReplicaId id, String version, Host host, long number, long knownSinceMicros, ReplicaLife life) {
        this.id = id;
        this.version = version;
        this.host = host;
        this.number = number;
        this.knownSinceMicros = knownSinceMicros;
        this.life = life;
        this.isAdopted = life.wasShown();
    }

    public ReplicaId id() {
        return id;
    }

    public String version() {
        return version;
    }

    /** Notes what its host reports about its configuration, and returns whether that changed. */
    public boolean setConfiguration(String reported, boolean canTakeAnother) {
        boolean isNews = isReconfigurable != canTakeAnother;
        if ((isReconfigurable || canTakeAnother) && !version.equals(reported)) {
            version = reported;
            isNews = true;
        }
        isReconfigurable = canTakeAnother;
        return isNews;
    }

    public boolean isReconfigurable() {
        return isReconfigurable;
    }

    public Host host() {
        return host;
    }

    public long number() {
        return number;
    }

    public long knownSinceMicros() {
        return knownSinceMicros;
    }

    /** Whether another controller ordered it, at an unknown time. */
    public boolean isAdopted() {
        return isAdopted;
    }

    /** Whether its start waits in a line, so that its host does not know it. */
    public boolean isQueued() {
        return isQueued;
    }

    public void queue() {
        isQueued = true;
    }

    /** Its start begins now. */
    public void release(long now) {
        isQueued = false;
        knownSinceMicros = now;
    }

    Holding holding() {
        return new Holding(
                held,
                neighbours,
                isStarting(),
                isServing() && (!isIdle || isPinned),
                hasOutgrownHost,
                givesWay(),
                !isServing());
    }

    public void setNeighbours(Neighbours group) {
        Holding before = holding();
        neighbours = group;
        host.changed(this, before);
    }

    public ReplicaLife life() {
        return life;
    }

    /** The resources it uses of its host. */
    public ResourceAmounts held() {
        return held;
    }

    public void hold(ResourceAmounts amounts) {
        Holding before = holding();
        held = amounts;
        host.changed(this, before);
    }

    /** It reserves more processors than its host was chosen for. */
    public void grow() {
        hasGrown = !isPinned;
    }

    public boolean hasGrown() {
        return hasGrown;
    }

    /** Checks whether a replica that has grown still fits. One that starts is left to finish: requests may wait for it. */
    public void checkFit(ResourceAmounts declared, boolean followsUse, long now) {
        if (isRunning()) {
            Holding before = holding();
            hasOutgrownHost = !(followsUse && keepsItsPlace(now)) && overbooksHost(declared);
            hasGrown = hasOutgrownHost;
            host.changed(this, before);
        }
    }

    /** A new controller's reservations rise while it measures, though the load is the same. So it moves replicas only from a full host. */
    private boolean keepsItsPlace(long now) {
        HostUse measured = host.use();
        return isAdopted && now - knownSinceMicros < LEARNING_MICROS && (measured == null || !measured.usedUp());
    }

    /** Whether its host lacks the processors for it, beside the other replicas that stay there. A half idle host has room for a slight use. */
    private boolean overbooksHost(ResourceAmounts declared) {
        HostUse measured = host.use();
        if (Packing.cpu(held) < Math.min(SLIGHT_CPU, Packing.cpu(declared))
                && measured != null
                && measured.cpu() < measured.processors() / 2) {
            return false;
        }
        double reserved = host.stayingCpu() + (mustMove() ? Packing.cpu(held) : 0);
        boolean isQuiet = Packing.cpu(held) < Packing.cpu(declared);
        double offered = Packing.cpu(host.resources());
        return reserved > offered + TOLERATED_OVERBOOKING * (isQuiet ? offered : Packing.cpu(declared));
    }

    /** Whether its host lacks the CPU or the heap for it. */
    public boolean hasOutgrownHost() {
        return hasOutgrownHost || (lacksHeap() && !isPinned);
    }

    /** Whether it serves only until it is replaced on another host. */
    public boolean mustMove() {
        return hasOutgrownHost() || host.isVacated();
    }

    public boolean isStarting() {
        return life instanceof Starting;
    }

    public boolean isRunning() {
        return life instanceof Running;
    }

    /** Whether it runs, but is still slow. */
    public boolean isWarming() {
        return isWarming && isRunning();
    }

    /** Returns whether that is a change. */
    public boolean setWarming(boolean reported) {
        boolean isNews = isWarming != reported;
        isWarming = reported;
        return isNews;
    }

    public boolean isDraining() {
        return life instanceof Draining;
    }

    /**
     * Whether it is a router's actor that the load does not need. It still gets messages, but no rule counts on it, and its room is given to
     * any replica that lacks it. That holds on while it drains.
     */
    public boolean isIdle() {
        return isIdle;
    }

    /** To be called by its deployment only, which sets what it holds. */
    public void setIdle(boolean is) {
        Holding before = holding();
        isIdle = is;
        hasGrown = false;
        hasOutgrownHost = false;
        host.changed(this, before);
    }

    /** Whether it is an actor that Swell does not move or stop to balance or to save, even if it is idle. */
    public boolean isPinned() {
        return isPinned;
    }

    /** To be called by its deployment only. */
    public void setPinned(boolean is) {
        if (is != isPinned) {
            Holding before = holding();
            isPinned = is;
            hasGrown = false;
            hasOutgrownHost = false;
            host.changed(this, before);
        }
    }

    /** Whether other replicas can have its room. */
    public boolean givesWay() {
        return isIdle && !(isPinned && isServing()) && !drainsLong();
    }

    /** Whether it starts or runs. */
    public boolean isServing() {
        return isStarting() || isRunning();
    }

    /** To be called by its deployment only, which tracks the replicas that can be routed to. */
    public void moveTo(ReplicaLife next) {
        Holding before = holding();
        life = next;
        host.changed(this, before);
    }

    /** Sets its address, and returns whether that changed. */
    public boolean shownIn(long sequence, @Nullable ReplicaPlace where) {
        shownInSequence = sequence;
        if (Objects.equals(where, place)) {
            return false; // keeps an equal object, so that not every report adds one
        }
        place = where;
        return true;
    }

    /** Notes the number of requests in progress, as counted by its host. */
    public void counted(int requests, long now) {
        requestsAtRisk = requests;
        countedMicros = now;
    }

    /** Requests that a drain might lose, as last counted by its host; 0 if it never did. */
    public int requestsAtRisk() {
        return requestsAtRisk;
    }

    /** Sets whether its host has left the latest question about its requests unanswered. */
    public void setSilent(boolean is) {
        isSilent = is;
    }

    /** A frozen host is silent long before the cluster finds it unreachable. */
    public boolean answers() {
        return host.isReachable() && !isSilent;
    }

    /** Whether a count since that time is still expected from its host. */
    public boolean mayBeCountedSince(long micros) {
        return countedMicros != Long.MIN_VALUE && countedMicros < micros && host.isReachable();
    }

    /**
     * Sets why it should be replaced though it runs, as its host reports it; empty if it need not be. Returns whether
     * that changed.
     *
     * <p>To be called by its deployment only.
     */
    public boolean setFlaw(String why) {
        boolean isNews = !flaw.equals(why);
        flaw = why;
        return isNews;
    }

    /** Why it should be replaced though it runs, or ran; empty if it need not be. */
    public String flaw() {
        return flaw;
    }

    /** Notes what its host reports of its actor, and returns whether that changed. */
    public boolean setActor(boolean isRouted, boolean isWindowed, @Nullable Sickness reported, long now) {
        boolean isNews = isOfRouters != isRouted || hasWindow != isWindowed || !Objects.equals(sickness, reported);
        sickSinceMicros = sickness == null ? now : sickSinceMicros;
        Holding before = holding();
        isOfRouters = isRouted;
        hasWindow = isWindowed;
        sickness = reported;
        host.changed(this, before);
        return isNews;
    }

    public boolean isOfRouters() {
        return isOfRouters;
    }

    public void setRoutee(RouteeTraits reported) {
        routee = reported;
    }

    /** Known once it runs. */
    public RouteeTraits routee() {
        return routee;
    }

    public boolean hasWindow() {
        return hasWindow;
    }

    public Optional<Sickness> sickness() {
        return Optional.ofNullable(sickness);
    }

    /** Only while it has a {@link #sickness}. */
    public long sickSinceMicros() {
        return sickSinceMicros;
    }

    public boolean isStuck() {
        return sickness != null && sickness.state() == ServingState.STUCK;
    }

    /** Whether its actor takes no messages, since its host has no room for what it would keep. */
    public boolean lacksHeap() {
        return sickness != null && sickness.state() == ServingState.WITHOUT_HEAP;
    }

    public boolean isSuspect() {
        return sickness != null && sickness.state() == ServingState.SUSPECT;
    }

    /** Notes whether its host says that its drain may take any time, and returns whether that changed. */
    public boolean setWaiting(boolean is) {
        if (is == isWaiting) {
            return false;
        }
        Holding before = holding();
        isWaiting = is;
        host.changed(this, before);
        return true;
    }

    /** Such a drain may never end, so nothing waits for it. */
    public boolean drainsLong() {
        return isDraining() && (isWaiting || isStuck());
    }

    public boolean drainsStuck() {
        return isDraining() && isStuck();
    }

    /** Whether it has a flaw that further replicas would probably get too. A stuck actor may only have had a bad message. */
    public boolean hasCommonFlaw() {
        return !flaw.isEmpty() && !isStuck();
    }

    public void setBlockedMillis(long perRequest) {
        blockedMillis = perRequest;
    }

    /** How long each request blocks its thread while others wait; 0 if it is not limited by that. */
    public long blockedMillis() {
        return blockedMillis;
    }

    public void setOnlyLocal(String finding) {
        onlyLocal = finding;
    }

    /** Why a call from its own process would fail or differ from another one; empty if none is known. */
    public String onlyLocal() {
        return onlyLocal;
    }

    public void setFindings(MessageFindings reported) {
        findings = reported;
    }

    public MessageFindings findings() {
        return findings;
    }

    public void setCycle(String deployments) {
        cycle = deployments;
    }

    /** Deployments whose calls to each other have needed its spare slots; empty for none. */
    public String cycle() {
        return cycle;
    }

    /** Address of its actor; null before its host has reported it. */
    public @Nullable ReplicaPlace place() {
        return place;
    }

    /** Whether a report of its host has shown it. */
    public boolean isKnownToHost() {
        return shownInSequence > 0;
    }

    public boolean wasShownIn(long sequence) {
        return shownInSequence == sequence;
    }

    @Override
    public String toString() {
        return id + "@" + host.id() + " " + life;
    }

    /**
     * A start that takes long. It may load a large model, so it is never stopped, but others wait for it only for a limited
     * time.
     */
    public enum LongStart {
        /** The status names the replica. If the start before it failed, another replica is tried beside it. */
        SLOW(45_000_000),

        /** An update starts another replica beside it. That may need another node, so it waits until most models are loaded. */
        STUCK(600_000_000);

        private final long afterMicros;

        LongStart(long afterMicros) {
            this.afterMicros = afterMicros;
        }

        public boolean is(Replica replica, long now) {
            return replica.isStarting() && now >= fromMicros(replica);
        }

        /** From when on the replica's start is one of these, if it has not ended. */
        public long fromMicros(Replica replica) {
            return replica.isQueued ? Micros.NEVER : Micros.after(replica.knownSinceMicros(), afterMicros);
        }
    }
}
