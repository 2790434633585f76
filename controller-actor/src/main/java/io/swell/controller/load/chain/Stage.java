package io.swell.controller.load.chain;

import io.swell.controller.load.account.ChainLoad;
import io.swell.controller.load.account.ChainLoad.Blocked;
import io.swell.controller.load.account.ChainLoad.Callee;
import io.swell.controller.load.account.ChainLoad.Held;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.Slowdown;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One deployment that calls or is called. {@link Chains} has the rules, and the order of the three steps. */
final class Stage {

    /** A queue counts for the callees as far as it could be passed on in this time, in which {@code adaptive} plans to drain one. */
    private static final double DRAIN_SECONDS = 10;

    /** The cause of waits is remembered for about as long as the status counts their late requests. */
    private static final double BLAME_SECONDS = 10;

    /** Some calls wait at any callee that is well used. Their requests need slots for that like for any other time. */
    private static final double ORDINARY_SHARE = 0.25;

    /** Of the requests, or of the replicas. */
    static final double NEARLY_ALL = 0.8;

    final Chains.Member member;
    final Flow flow;
    final Map<Stage, Edge> callees = new HashMap<>();
    final Map<Stage, Edge> callers = new HashMap<>();

    /** The edges to callees that have news, or that many requests take. */
    final Set<Edge> live = new LinkedHashSet<>();

    /** Its place in the present pass. An edge to a later place closes a cycle. */
    int place;

    private final FadingSum busySeconds = new FadingSum();
    private final FadingSum served = new FadingSum();
    private final FadingSum waitsForCallees = new FadingSum();
    private final FadingSum waitsForItself = new FadingSum();

    private boolean isNew = true;
    private boolean leadsToCycle;
    private boolean isBehindFullOne;
    private boolean isBehindBusyOne;

    private Blocked blocked = Blocked.NONE;

    /** The share of its requests that take a way on which calls wait. */
    private double affected;

    private @Nullable Stage awaited;

    /** What its callers have passed on in this pass. */
    private double heldCalls;

    private double heldGrowth;

    /** The requests that wait for it at its callers, and the part of those and of its own queue that its callees know of. */
    private double atCallers;

    private double announced;
    private double waitingBefore;

    Stage(Chains.Member member, long nowMicros) {
        this.member = member;
        this.flow = new Flow(member.load(), nowMicros);
    }

    DeploymentId id() {
        return member.load().id();
    }

    void measure(double seconds, long nowMicros) {
        flow.step(seconds, isNew ? live.stream().mapToLong(Edge::newCalls).max().orElse(0) : 0, lanes(), nowMicros);
        isNew = false;
        live.removeIf(edge -> !edge.step());
    }

    private int lanes() {
        ActorUse actor = member.account().calls().actor();
        return actor.kind() == ActorUse.Kind.INNER_QUEUE ? member.running() * Math.max(1, actor.lanes()) : 0;
    }

    /** After its callees. */
    void findWaits(double seconds, long nowMicros) {
        double open = 0;
        double waiting = 0;
        double most = 0;
        double spared = 1;
        Stage slowest = null;
        Stage full = null;
        leadsToCycle = false;
        isBehindBusyOne = false;

        for (Edge edge : live) {
            leadsToCycle |= closesCycle(edge) || edge.callee.leadsToCycle;
            double its = closesCycle(edge) ? 0 : edge.waiting();
            open += edge.open();
            waiting += its;
            boolean isAwaited = !closesCycle(edge) && edge.isTakenByNearlyAll() && seemsToAwait(edge);
            boolean isToFullOne = isAwaited && edge.callee.isFull();
            isBehindBusyOne |= isAwaited && edge.callee.hasLittleRoom();

            full = isToFullOne ? edge.callee : full;
            spared *= isToFullOne || its > edge.open() / 10
                    ? 1 - edge.shareOfRequests() * edge.callee.waitingRequests()
                    : 1;
            if (its > most) {
                most = its;
                slowest = edge.callee;
            }
        }
        affected = 1 - spared;
        // Parallel calls overlap, and a request may not wait for its call at all.
        double share = waiting == 0 || !flow.hasRequests()
                ? 0
                : Math.min(waiting / Math.max(open, flow.running()), shareBeyondUsual());
        isBehindFullOne = full != null && flow.hasRequests();
        if (isBehindFullOne && lostShare() > Math.max(0.5, share)) {
            // Open calls understate this: a request in a stash has none, and timeouts leave theirs behind.
            slowest = lostShare() > 2 * share ? full : slowest;
            share = lostShare();
        }
        blocked = new Blocked(share, 0, false, Callee.HAS_ROOM);

        double age = nowMicros / 1e6 / BLAME_SECONDS;
        // A few callers can keep a callee full without waiting for most of their time.
        boolean queuesForCallee = blocked.holdsUp() || (isBehindFullOne && share > 0);
        double lost = (share * flow.latestRunning() + (queuesForCallee ? flow.latestQueued() : 0)) * seconds;
        if (slowest != null && lost >= waitsForCallees.at(age) * seconds / BLAME_SECONDS / 2) {
            awaited = slowest;
        }
        waitsForCallees.add(lost, age);
        waitsForItself.add(((queuesForCallee ? 0 : flow.latestQueued()) + ownWaitsInReplicas()) * seconds, age);
        boolean isMainWait =
                blocked.holdsUp() || (flow.hasRequests() && waitsForCallees.at(age) > waitsForItself.at(age));
        blocked = new Blocked(
                share,
                blocked.holdsUp() ? flow.arrivalRate() * ownSeconds() : 0,
                isMainWait,
                isBehindFullOne && share > 0 ? Callee.FULL : isBehindBusyOne ? Callee.NEARLY_FULL : Callee.HAS_ROOM);
    }

    /** A request's time beyond the usual one that no callee explains, such as a wait for a connection. */
    private double ownWaitsInReplicas() {
        return Double.isFinite(usualSeconds())
                ? Math.max(0, shareBeyondUsual() - blocked.share()) * flow.latestRunning()
                : 0;
    }

    private boolean closesCycle(Edge edge) {
        return edge.callee.place >= place;
    }

    private double usualSeconds() {
        return member.account().calls().usual().unhinderedSeconds();
    }

    private double shareBeyondUsual() {
        double running = Math.max(flow.running(), flow.latestRunning());
        return Double.isFinite(usualSeconds()) && running > 0
                ? Math.max(0, 1 - flow.endRate() * usualSeconds() / running)
                : 1;
    }

    /** Calls also pile up behind a caller that never waits for them. Timeouts differ from that by failures, or by the waits before them. */
    private boolean seemsToAwait(Edge edge) {
        return member.account().slowdown() != Slowdown.CPU
                && (edge.open() > 0 || blocked.isMainWait() || flow.failedShare() > 0.5);
    }

    /** Of its requests' time. While the usual time is not known, only failures show a loss. */
    private double lostShare() {
        return Double.isFinite(usualSeconds()) ? shareBeyondUsual() : flow.failedShare();
    }

    /** Whether its requests wait, here or further down, and no replica will come to change that. */
    boolean isFull() {
        LoadAccount account = member.account();
        if (account.isStalled() || account.areMostActorsSick()) {
            return true;
        }
        boolean isLimited = member.limit().isLasting() || (isBehindFullOne && blocked.isMainWait());
        return isLimited && waitShare() > (isBusy() ? ORDINARY_SHARE : 0.5);
    }

    /** Whether it could serve few more requests. None need wait yet, since a single actor before it makes one call at a time. */
    private boolean hasLittleRoom() {
        return isBehindBusyOne || (member.limit().isLasting() && isBusy());
    }

    private boolean isBusy() {
        return member.account().fullness(flow.running()).busyReplicas() >= NEARLY_ALL * member.running();
    }

    /** The time of a request that waits nowhere; 0 if that is not known. */
    double ownSeconds() {
        double recent = member.account().calls().usual().recentSeconds();
        if (Double.isFinite(recent)) {
            return recent;
        }
        return flow.endRate() > 0 ? (1 - blocked.share()) * flow.running() / flow.endRate() : 0;
    }

    /** Of its requests' time, in its own queue or further down. */
    double waitShare() {
        return member.account().isStalled() ? 1 : 1 - (1 - flow.queuedShare()) * (1 - blocked.share());
    }

    /** The share of its requests that wait, if any do. Its own queue spares none. */
    private double waitingRequests() {
        return blocked.share() > 2 * flow.queuedShare() && !member.account().isStalled() ? affected : 1;
    }

    boolean leadsToCycle() {
        return leadsToCycle;
    }

    /** After its callers. Returns whether its load has changed. */
    boolean passOn(double seconds) {
        atCallers = Math.max(0, atCallers + heldGrowth);
        if (!live.isEmpty()) {
            announce(seconds);
        }
        ChainLoad chain = member.account().chain();
        double moreRate = Math.max(0, heldGrowth / seconds + heldCalls / DRAIN_SECONDS);
        double concurrency = member.running() > 0 && heldCalls > 0 ? moreRate * ownSeconds() : 0;
        Held held = new Held(heldCalls, toDrain(), chain.held().arrivals() + heldGrowth, concurrency);
        heldCalls = 0;
        heldGrowth = 0;
        return chain.set(held, isExcused() ? blocked : new Blocked(0, 0, blocked.isMainWait(), blocked.limited()));
    }

    /** If only some requests wait for a callee, further slots do help: they serve the others, as long as all that wait could get one. */
    private boolean isExcused() {
        double slots = (double) member.reachableReplicas()
                * member.account().capacity().reach();
        return blocked.share() > ORDINARY_SHARE
                && (affected >= NEARLY_ALL || member.load().ongoing() + atCallers > slots);
    }

    /** A caller that got no replicas for its queue would be the next link to wait for, once its callee's have started. */
    private double toDrain() {
        if (isStuck()) {
            return 0;
        }
        return heldCalls + (blocked.holdsUp() && isExcused() ? member.load().queued() : 0);
    }

    /** Whether it can serve no more until someone acts on a deployment behind it. */
    private boolean isStuck() {
        return (isBehindFullOne || (blocked.holdsUp() && isExcused()))
                && link().filter(link -> link.limit().isLasting()).isPresent();
    }

    private void announce(double seconds) {
        int queued = member.load().queued();
        double spareRate = spareRate(seconds);
        double waiting = queued + atCallers;
        // Only arrivals are news. A queue that a new controller finds, or that could not be passed on so far, is no
        // burst.
        double arrived = Math.max(0, Math.min(waiting - waitingBefore, flow.latestArrivals() + heldGrowth));
        double growth = Math.min(waiting - announced, Math.min(arrived, spareRate * seconds));
        waitingBefore = waiting;
        announced += growth;
        double soon = member.account().isStalled()
                ? 0
                : Math.min(
                        queued + heldCalls,
                        Math.max(spareRate * DRAIN_SECONDS, member.running() == 0 ? member.reachableReplicas() : 0));
        for (Edge edge : live) {
            if (!closesCycle(edge)) {
                edge.callee.heldGrowth += edge.ratio() * growth;
                edge.callee.heldCalls += edge.ratio() * soon;
            }
        }
    }

    /** The further requests per second that it could begin with all the replicas that it may get. */
    private double spareRate(double seconds) {
        LoadAccount account = member.account();
        if (!account.isStalled() && !blocked.holdsUp() && flow.latestRunning() > 0) {
            busySeconds.add(
                    account.fullness((1 - blocked.share()) * flow.running()).busyReplicas() * seconds,
                    flow.requestAge());
            served.add(flow.endRate() * seconds, flow.requestAge());
        }
        if (isStuck() || member.reachableReplicas() == 0) {
            return 0;
        }
        double busy = busySeconds.at(flow.requestAge());
        return busy == 0
                ? Double.POSITIVE_INFINITY
                : Math.max(0, member.reachableReplicas() * served.at(flow.requestAge()) / busy - flow.begunRate());
    }

    /** Whether a pass could change nothing until a report comes. */
    boolean isAtRest() {
        return !flow.hasRequests() && member.account().chain().held().calls() == 0;
    }

    /** The last deployment for which its requests wait; empty if they mostly wait for itself. */
    Optional<Link> link() {
        Set<Stage> passed = new HashSet<>(Set.of(this));
        Stage last = this;
        while (last.blocked.isMainWait() && last.awaited != null && passed.add(last.awaited)) {
            last = last.awaited;
        }
        return last == this ? Optional.empty() : Optional.of(new Link(last.id(), last.member.limit()));
    }

    void forgetCallee(Stage gone) {
        live.remove(callees.remove(gone));
        awaited = awaited == gone ? null : awaited;
    }
}
