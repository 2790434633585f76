package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.OpenOrders.Order;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.State;
import org.jspecify.annotations.Nullable;

/**
 * The state of one machine that the provider lists. {@link MachineTracker} takes it through its stages.
 *
 * <pre>
 * order ─► ORDERED ─► JOINED ─┬─► LOST ─┬─► JOINED again, if the platform restarts its process
 *           │  ▲              └─► LEFT ─┘
 *           ▼  │
 *        ANONYMOUS
 * </pre>
 *
 * In any stage a node may be <i>ending</i>, by the provider's word, or <i>unwanted</i>, by Swell's. Without a process in the cluster it may
 * be <i>overdue</i>, and no longer counts as room, or <i>spared</i>, because it may be one of the {@code Strangers}. A <i>surge</i> node
 * belongs to the platform's own rollout: it fills no order, is not counted on, and is never given up.
 */
public final class TrackedMachine {

    /** A node that ends by itself sooner after it has joined counts as a failed start. */
    static final long STABLE_MICROS = Times.MINUTE;

    /** What the cluster has seen of a node. */
    public enum Stage {
        ORDERED,
        JOINED,
        /** Its process has ended without being told to; the platform may start it again. */
        LOST,
        /** Its process was told to end. */
        LEFT,
        /** Presumably one of the {@code Strangers}. */
        ANONYMOUS
    }

    /** Where the request for a node came from. */
    private enum Origin {
        /** It ran before this controller did. */
        INHERITED,
        FOREIGN,
        /** This controller; its loss would be a failed start. */
        OWN_ON_TRIAL,
        OWN
    }

    /** Whether Swell keeps a node. */
    private enum Verdict {
        WANTED,
        UNWANTED,
        SEALED,
        /** Needed after all. It is wanted again once no call to the provider can end it, and it has given up its seal. */
        RECALLED
    }

    private Origin origin;
    private Verdict verdict = Verdict.WANTED;
    private NodeListing.Node listed;
    private Stage stage = Stage.ORDERED;
    private long sinceMicros;
    private long runsSinceMicros;
    private String lastProblem = "";
    private boolean isOverdue;
    /** Whether two members claim it. */
    private boolean isShared;
    /** Whether a member that has not reported, or a stranger, may run on it. */
    private boolean isSpared;

    /** Whether its process has crashed with replicas in it, which says nothing of the next node. */
    private boolean crashedWithReplicas;

    /** Whether the provider has reported the exit of its last process. */
    private boolean hasExited;

    private long presumedMicros;
    private Termination termination = new Termination();

    private @Nullable HostState host;

    /** @param isFirstListing whether this controller has had no listing before */
    TrackedMachine(NodeListing.Node listed, Order order, boolean isFirstListing, long now) {
        this.listed = listed;
        this.sinceMicros = order.micros();
        this.runsSinceMicros = now;
        if (isFirstListing && listed.state() == State.RUNNING) {
            this.origin = Origin.INHERITED;
        } else {
            this.origin = order.isOwn() ? Origin.OWN_ON_TRIAL : Origin.FOREIGN;
        }
    }

    void listedAs(NodeListing.Node node, long now) {
        runsSinceMicros = runs() ? runsSinceMicros : now;
        if (isSurge() && stage == Stage.ORDERED) {
            restartTimeout(now); // its time begins when it counts as ordered
        }
        listed = node;
        lastProblem = node.problem().isEmpty() ? lastProblem : problem();
    }

    void restartTimeout(long now) {
        sinceMicros = now;
        isOverdue = false;
    }

    void markOverdue() {
        isOverdue = true;
    }

    void joined(long now) {
        stage = Stage.JOINED;
        restartTimeout(now);
    }

    /**
     * @param process null if none is in the cluster
     * @param isNewerThanExit whether it is alive, and the provider has not reported its end
     */
    void claimedBy(@Nullable HostState process, boolean isNewerThanExit, boolean isOneOfSeveral) {
        host = process;
        hasExited &= !isNewerThanExit;
        isShared = isOneOfSeveral;
    }

    void passedTrial() {
        origin = Origin.OWN;
    }

    void followSeal(long now) {
        if (isRecalled() && mayRecall()) {
            return;
        }
        if (host != null && host.phase() == Phase.SEALED) {
            if (!isUnwanted()) {
                termination.answered(now); // the last controller may have just asked
            }
            verdict = Verdict.SEALED;
        } else if (isRecalled() || (host != null && isUnwanted())) {
            verdict = Verdict.UNWANTED; // it may have a new process
        }
    }

    /** Ends the stage {@code JOINED} if its process is gone or leaves. */
    void followDeparture(long now) {
        if (host == null || host.phase() == Phase.LEAVING) {
            stage = host == null ? Stage.LOST : Stage.LEFT;
            sinceMicros = now;
        }
    }

    void exited() {
        hasExited = true;
    }

    void crashed() {
        crashedWithReplicas |= host != null && !host.replicas().isEmpty();
    }

    void setSpared(boolean spared) {
        isSpared = spared;
    }

    void presumeStranger(long now) {
        stage = Stage.ANONYMOUS;
        presumedMicros = now;
    }

    /** No stranger can run on it any more. */
    void endPresumption(long now) {
        boolean hadJoined = now - presumedMicros >= STABLE_MICROS;
        stage = hadJoined ? Stage.LEFT : Stage.ORDERED;
        sinceMicros = hadJoined ? now : sinceMicros;
    }

    void dismiss() {
        verdict = isUnwanted() ? verdict : Verdict.UNWANTED;
    }

    boolean isOwn() {
        return origin == Origin.OWN_ON_TRIAL || origin == Origin.OWN;
    }

    boolean isOnTrial() {
        return origin == Origin.OWN_ON_TRIAL;
    }

    boolean isInherited() {
        return origin == Origin.INHERITED;
    }

    boolean hasCrashedWithReplicas() {
        return crashedWithReplicas;
    }

    /** Whether it runs without a known process, and was not sealed. */
    boolean mayHaveUnknownProcess() {
        return host == null && runs() && verdict != Verdict.SEALED;
    }

    long runsSinceMicros() {
        return runsSinceMicros;
    }

    /** The latest problem that the provider has listed; empty if there has been none. */
    String lastProblem() {
        return lastProblem;
    }

    public String id() {
        return listed.id();
    }

    public Stage stage() {
        return stage;
    }

    /** When its stage began. */
    public long sinceMicros() {
        return sinceMicros;
    }

    public boolean runs() {
        return listed.state() == State.RUNNING;
    }

    public boolean isEnding() {
        return listed.state() == State.ENDING;
    }

    public String problem() {
        return ProviderText.shortened(listed.problem());
    }

    /** Whether its removal is decided. */
    public boolean isUnwanted() {
        return verdict != Verdict.WANTED;
    }

    /** Whether its removal can be called off. */
    public boolean mayRecall() {
        return isUnwanted() && !isEnding() && host != null && host.phase() != Phase.LEAVING;
    }

    public void recall() {
        verdict = Verdict.RECALLED;
    }

    public boolean isRecalled() {
        return verdict == Verdict.RECALLED;
    }

    /** Completes a recall. */
    public void keep() {
        verdict = Verdict.WANTED;
        termination = new Termination();
    }

    public Termination termination() {
        return termination;
    }

    /** Its process in the cluster; null for none. */
    public @Nullable HostState host() {
        return host;
    }

    /** Whether it is ending or unwanted, so that plans must not count on it. */
    boolean isGoing() {
        return isEnding() || isUnwanted();
    }

    public boolean isComing() {
        return (stage == Stage.ORDERED || stage == Stage.LOST) && !isGoing() && !isSurge();
    }

    public boolean isSurge() {
        return listed.isSurge();
    }

    boolean isShared() {
        return isShared;
    }

    public boolean isOverdue() {
        return isOverdue;
    }

    public boolean isSpared() {
        return isSpared;
    }

    /** Whether it runs outside the cluster, and was or may have been a member. */
    public boolean mayServe() {
        boolean wasMember =
                stage == Stage.LOST || stage == Stage.LEFT || (stage == Stage.ORDERED && origin == Origin.INHERITED);
        return wasMember && host == null && runs() && !hasExited && !isGoing() && !isSurge();
    }

    boolean isDoubtful() {
        return isComing() && (isOverdue || stage == Stage.LOST);
    }

    /** Whether the provider may end it now: no replica can be on it, and no call runs through it. */
    boolean isToRemove() {
        return isUnwanted()
                && !isRecalled()
                && !isEnding()
                && (host == null ? !isSpared : host.phase() == Phase.SEALED && !carriesCalls());
    }

    /** The last report of an unreachable node may be long out of date. */
    boolean carriesCalls() {
        return host != null && host.reachable() && (host.node().requestsAtRisk() > 0 || termination.isPaused());
    }

    /** Whether the provider has failed to end it for unusually long. */
    public boolean isStuck() {
        return termination.hasStalled() && !isEnding() && !isRecalled();
    }
}
