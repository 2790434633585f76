package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.shared.load.Part;
import io.swell.shared.measure.ServerCpu;
import io.swell.shared.measure.ServerGauge;
import io.swell.shared.protocol.hosts.ActorUse;

/** What has been measured of one deployment's calls. It outlasts a change of the {@link Capacity}. One thread only. */
public final class MeasuredCalls {

    /** Calls that wait for a CPU for this share of their time would look contended in a trial. They need replicas, not a ceiling. */
    private static final double MISLEADING_CPU_WAIT = 0.15;

    private final CallProfile profile = new CallProfile();
    private final CpuHeadroom headroom = new CpuHeadroom();
    private final UsualTime usual = new UsualTime();
    private CallUse use = CallUse.NONE;
    private double coldShare;
    private double realShare = 1;
    /** Outlasts a time without calls, in which hosts report nothing. */
    private ActorUse actor = ActorUse.NONE;

    private ActorStates states = ActorStates.NONE;
    private boolean areUncapped;
    private boolean areOfRouters;
    private boolean isAtCeiling;
    private double answerRate;
    private double stepSeconds = 1;

    /** Takes in what the hosts have measured. */
    public void setUse(CallUse latest) {
        use = latest;
        if (latest.calls() > 0 || latest.actor().hasWindow()) {
            actor = latest.actor();
        }
    }

    /** Whether actors have windows is known from their start, before any use is reported, and outlasts a time without replicas. */
    public void setStates(ActorStates reported, int running) {
        states = reported;
        if (running > 0) {
            areUncapped = reported.haveWindows();
            areOfRouters = reported.areOfRouters();
        }
    }

    public ActorStates states() {
        return states;
    }

    /** Whether they go to actors without a written limit. */
    public boolean areUncapped() {
        return areUncapped;
    }

    /** Sets whether {@link AutoSlots} has found a ceiling. */
    public void setAtCeiling(boolean is) {
        isAtCeiling = is;
    }

    /** Whether windows alone limit them. A ceiling holds for an actor that takes any number of calls, as for a method. */
    public boolean haveWindows() {
        return areOfRouters || (areUncapped && (!isAtCeiling || actor.lanes() > 0));
    }

    /** Whether they are the messages of routers, to actors without a written limit. */
    public boolean areOfRouters() {
        return areOfRouters;
    }

    /** Sets the share of the calls' time that is due to a warm-up. Such calls say nothing about the slots or the CPU that are needed. */
    public void setColdShare(double share) {
        coldShare = share;
    }

    /** Sets the share of its declared CPU that a replica has; see {@link NodeRoom}. */
    public void setRealShare(double share) {
        realShare = share;
    }

    /** Takes in about a second. Calls that wait for another deployment say as little as cold ones. */
    public void add(ThroughputWindow window, boolean waitForCallee) {
        answerRate = window.rate();
        stepSeconds = window.seconds();
        if ((coldShare == 0 && !waitForCallee) || !profile.isMeasured()) {
            profile.add(window, use);
        }
    }

    public CallUse use() {
        return use;
    }

    public ActorUse actor() {
        return actor;
    }

    public CallProfile profile() {
        return profile;
    }

    public CpuHeadroom headroom() {
        return headroom;
    }

    public UsualTime usual() {
        return usual;
    }

    /** What hosts have seen the calls wait for. */
    Part awaited() {
        return use.poolSlots() > 0 ? Part.CONNECTIONS : Part.UNKNOWN;
    }

    /** What hosts have seen to be full. */
    Slowdown slowdown(int replicas, double cpuOfReplica) {
        if (use.waitingForCpu() > MISLEADING_CPU_WAIT * Math.max(1, use.calls())
                || busyByCpu(use.calls(), cpuOfReplica) >= Math.max(1, replicas)) {
            return Slowdown.CPU;
        }
        return use.poolSlots() > 0 ? Slowdown.FULL_IN_JVM : Slowdown.NONE;
    }

    /** A replica is as full as its slots, its actor or its CPU, whichever is fullest. */
    Fullness fullness(double running, int replicas, int slots, double cpuOfReplica) {
        // Beside a long queue, the running calls are a small difference of two large means, and may come out as none.
        double least = actor.isKnown() ? busyActors(replicas) / MeasuredSlots.MARGIN : 0;
        double bySlots = Math.max(least, running / slots);
        double byActor = isActorFullBefore(slots) ? busyActors(replicas) : 0;
        double byCpu = headroom.factor() * busyByCpu(running, cpuOfReplica);
        double busy = Math.max(byCpu, Math.max(bySlots, byActor));
        return new Fullness(busy, callsPerReplica(slots), 1);
    }

    /** Hosts report later than handles, so only the time of a call is taken from them. No actor ends more calls than that time allows. */
    private double busyActors(int replicas) {
        return actor.seconds() * Math.min(answerRate, replicas * (1 / actor.seconds() + 1 / stepSeconds));
    }

    /** Whether the actor is full while so many slots are not. Where both fill together, the slots are the more exact measure. */
    private boolean isActorFullBefore(int slots) {
        return actor.seconds() * slots > MeasuredSlots.MARGIN * usual.recentSeconds();
    }

    /** Whether more than so many slots would be of no use to the actor. */
    boolean isLimitedByActor(int slots) {
        return (actor.slots() > 0 && actor.slots() <= slots) || isActorFullBefore(slots);
    }

    /** The running calls that fill a replica with so many slots. */
    public double callsPerReplica(int slots) {
        return isActorFullBefore(slots) ? Math.max(1, usual.recentSeconds() / actor.seconds()) : slots;
    }

    /** The replicas whose CPU so many running calls fill. Use far beyond them is a replica's own work, which more replicas would only multiply. */
    public double busyByCpu(double running, double cpuOfReplica) {
        return cpuOfReplica == 0
                ? 0
                : Math.min(
                                (1 - coldShare) * use.cpu(),
                                ServerCpu.MOST_PER_REQUEST * Math.max(1, cpuOfReplica) * running)
                        / (ServerGauge.FULL * realShare * cpuOfReplica);
    }
}
