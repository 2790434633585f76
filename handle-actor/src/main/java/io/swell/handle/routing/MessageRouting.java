package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.CallQueue;
import io.swell.handle.queue.MessageOrder;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.NestedCall;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the handle of routers does beyond its {@link RequestDispatcher}. Messages wait in a {@link MessageBacklog}. A run of them is repeated only as {@link LostMessages} allows, keeps its
 * {@linkplain MessageOrder order}, and has no deadline once a replica has it. It has two more ways out of the queue than a free slot:
 *
 * <ul>
 *   <li>It is <i>forced</i> into an actor's mailbox, if its node stops and no other takes it, or if only a draining replica can take it in order.
 *       So is one in a cycle, since the requests that have the slots may wait for it.
 *       So is a broadcast, behind the messages before it, if it cannot otherwise reach an actor whose stash is stuck, or that lacks heap.
 *   <li>It goes to one of the {@link OtherRoutees}. Those get only what would have to wait, and no more than a group router gives them.
 * </ul>
 */
public final class MessageRouting {

    /** The outcome of a message that another routee or node has got. */
    static final RequestOutcome PASSED_ON = new RequestOutcome.Completed("passed on");

    /** Unused shares are saved up for no more than this many messages. */
    private static final double MOST_CREDIT = 2;

    private final RequestDispatcher dispatcher;
    private final OngoingRequests ongoing;
    private final CallQueue queue;
    private final MessageBacklog backlog;
    private final NeedsReporter needs;
    private final MessageOrder order = new MessageOrder();

    private OtherRoutees others = OtherRoutees.NONE;
    private double credit;
    private long latestAtOthers;

    /** The number of the latest broadcast that is on its way to the actors. */
    private long latestSpread;

    private boolean isHandingOver;

    /** A run whose messages have no context gets one from {@code contexts}. */
    public MessageRouting(RequestDispatcher dispatcher, long timeoutNanos, Supplier<CallContext> contexts) {
        this.dispatcher = dispatcher;
        this.ongoing = dispatcher.ongoing;
        this.queue = ongoing.attempts.queue();
        this.backlog = new MessageBacklog(dispatcher, order, timeoutNanos, contexts, this::onSpread);
        this.needs = new NeedsReporter(ongoing, backlog);
        ongoing.routesMessages(backlog);
        dispatcher.inquiries = new Inquiries(ongoing, order, dispatcher.sender);
    }

    /** Lets the actors of this JVM take their messages themselves. To be called once. */
    public Seats seatLocalActors(Arrivals arrivals, Seats.Handle handle, long now) {
        Seats seats = new Seats(dispatcher, backlog, arrivals, handle);
        dispatcher.seats = seats;
        seats.followRoutes(now);
        return seats;
    }

    /** To be called after {@link #advance}, with whether the handle takes new messages. */
    public void reviewSeats(boolean accepts) {
        Objects.requireNonNull(dispatcher.seats).review(accepts, !isHandingOver && others.share() == 0);
    }

    public void shareWith(OtherRoutees routees) {
        others = routees;
    }

    /**
     * Sends, queues or refuses new messages. {@link #advance} must follow.
     *
     * @param nested null unless a replica sends them
     */
    public void route(List<RoutedMessage> messages, @Nullable NestedCall nested, long arrivedNanos, long now) {
        double share = others.share();
        if (share > 0 && messages.size() > 1) { // the credit is earned and spent one by one
            messages.forEach(message -> route(List.of(message), nested, arrivedNanos, now));
            return;
        }
        credit = Math.min(MOST_CREDIT, credit + share);
        backlog.add(messages, nested, arrivedNanos, now);

        dispatchAndAdmit(now);
    }

    /** Sends, queues or refuses the messages that a local actor has moved into the backlog, and has not taken. */
    public void routeLeftovers(long now) {
        if (backlog.hasUnadmitted()) {
            dispatchAndAdmit(now);
        }
    }

    private void dispatchAndAdmit(long now) {
        List<RoutedMessage> messages = backlog.takeUnadmitted();
        dispatcher.dispatch(now);
        advance(now);
        if (ongoing.hasWaiting()) {
            int before = queue.size();
            backlog.admit(messages, now);
            ongoing.askForReplicas();
            if (queue.size() != before || backlog.hasUnlocked()) {
                dispatcher.dispatch(now);
            }
        }
    }

    /** Whether new messages lose next to no time if they gather until the next answer. */
    public boolean expectsAnswerSoon() {
        Attempt latest = ongoing.attempts.latest();
        return latest != null
                && !latest.isSetAside()
                && !latest.replica().isPulling()
                && latest.replica().window().answersSoon(ongoing.attempts.atReplicas());
    }

    private void onSpread(RoutedMessage broadcast) {
        latestSpread = broadcast.number;
        if (others.share() > 0) {
            latestAtOthers = broadcast.number;
            others.tell(broadcast);
        }
    }

    /** See {@link StreamLoad#review}. */
    public void review(StreamLoad stream, StreamLoad.Hindrance hindrance, long remaining, long now) {
        if (stream.review(hindrance, remaining, backlog.readyOf(stream.source), ongoing, now)) {
            needs.streamIsSaturated();
        }
    }

    /** The stream has ended. Its waiting messages do too, and those that an actor has run on. */
    public void withdraw(StreamLoad stream, long now) {
        review(stream, StreamLoad.Hindrance.IDLE, StreamLoad.UNKNOWN, now);
        if (stream.source.open > 0) { // the search takes as long as the backlog is
            backlog.failWaiting(
                    it -> it.source.equals(stream.source),
                    new RequestOutcome.Cancelled(ongoing.deployment, false),
                    now);
            dispatcher.slotFreed(now);
        }
    }

    /** Counts and ends a new message that no actor may get. */
    public void fail(RoutedMessage message, Failure why, long now) {
        backlog.number(message, now);
        ongoing.acceptMessages(1);
        ongoing.countArrivals(1, now);
        ongoing.failMessages(backlog.callOf(List.of(message)), why, false, now);
    }

    /** Gives new messages that Swell cannot take to other routees, or else refuses them. */
    public void reject(List<RoutedMessage> messages, Failure why, long now) {
        for (RoutedMessage message : messages) {
            backlog.number(message, now);
            Call call = backlog.callOf(List.of(message));
            if (others.share() > 0) {
                passOn(call, now);
            } else {
                ongoing.reject(call, why, now);
            }
        }
    }

    /** The same for the waiting messages. */
    public void rejectWaiting(Failure why, long now) {
        for (Attempt first = queue.first(); first != null && others.share() > 0; first = queue.first()) {
            if (!passOn(first, now)) {
                ongoing.fail(first, why, now);
            }
            backlog.moveUp(now);
        }
        ongoing.failWaiting(why, now);
    }

    /** Of the oldest message that waits, for a replica or for its key; 0 for none. */
    public long longestWaitNanos(long now) {
        return Math.max(ongoing.longestWaitNanos(now), backlog.longestKeyWaitNanos(now));
    }

    /** Whether messages wait so long that they should get {@link SpareCopies}, and actors of another node could take those. */
    public boolean needsSpareCopies(long now) {
        return longestWaitNanos(now) >= SpareCopies.BACKLOG_NANOS
                && ongoing.replicas().replicas().stream().anyMatch(it -> !it.isHere());
    }

    /** Begins to track what another node must hold. {@code wakeSender} runs under the handle's lock when copies must be dropped. */
    public SpareCopies beginSpareCopies(Runnable wakeSender, long now) {
        SpareCopies copies = new SpareCopies(ongoing, backlog, wakeSender, now);
        backlog.copies = copies;
        return copies;
    }

    public void endSpareCopies() {
        Objects.requireNonNull(backlog.copies).end();
        backlog.copies = null;
    }

    /** From now on, messages wait for no slot. */
    public void handOver() {
        isHandingOver = true;
        backlog.gate.openForGood();
        backlog.staying.actorWait.nodeStops();
    }

    public boolean isHandingOver() {
        return isHandingOver;
    }

    /**
     * Keeps the messages that have never been sent for another node. Empty beside other routees, which that node would not know, and
     * if some of the messages may have to stay in this process.
     */
    public Optional<HeldBacklog> holdBacklog(long now) {
        if (others.share() > 0 || backlog.staying.hasAny(backlog.messages())) {
            return Optional.empty();
        }
        backlog.hold(now);
        dispatcher.dispatch(now);
        return Optional.of(new HeldBacklog(backlog, dispatcher));
    }

    /** Whether messages wait that only a full connection or their order holds back from a hand-over. */
    public boolean canHandOverMore() {
        return (queue.size() > 0 || backlog.behindKeys() > 0)
                && ongoing.replicas().replicas().stream().anyMatch(ReplicaLoad::isUsable);
    }

    /** To be called when the routes have changed. */
    public void followRoutes(long now) {
        if (dispatcher.seats != null) {
            dispatcher.seats.followRoutes(now);
        }
        order.forget(replica -> !dispatcher.sender.reaches(replica));
    }

    /** Takes the messages out of the queue that need not, or cannot, wait for a slot. To be called after each event. */
    public void advance(long now) {
        if (isHandingOver) {
            backlog.moveUp(now); // a broadcast may have stood at the gate
        }
        int before = ongoing.waiting();
        boolean hasNewKeepers = false;
        for (Attempt stranded : order.stranded()) {
            hasNewKeepers |= rescue(stranded, now);
        }
        if (backlog.lastBroadcast() > 0 && queue.size() > 0) {
            bringBroadcastsToStashes(now);
        }
        Attempt first = queue.first();
        if (hasNewKeepers || (first != null && skipsSlots(first))) {
            queue.unpark();
        }
        Attempt next = queue.next();
        while (next != null
                && (shareOut(next, now)
                        || (skipsSlots(next) && forceAtOneOf(ongoing.replicas().replicas(), next, now)))) {
            backlog.moveUp(now);
            next = queue.next();
        }
        backlog.staying.review(now);
        if (hasNewKeepers || ongoing.waiting() != before || backlog.hasUnlocked()) {
            dispatcher.slotFreed(now);
        }
        if (backlog.copies != null) {
            backlog.copies.review(now);
        }
        needs.reportIfDue(now);
    }

    /** Such an actor takes no message, but may be waiting for just this one, as a paused one waits for its resume. */
    private void bringBroadcastsToStashes(long now) {
        List<ReplicaLoad> stuck = ongoing.replicas()
                .withTried()
                .filter(it -> (it.isStuckInStash() || it.lacksHeap()) && it.isUsable())
                .toList();
        if (stuck.isEmpty()) {
            return;
        }
        boolean hasServing = ongoing.replicas().withTried().anyMatch(it -> it.isUsable() && it.takesMessages());
        do {
            for (ReplicaLoad replica : stuck) {
                while (forceForBroadcast(order.firstKeptAt(replica), List.of(replica), now)) {}
            }
            backlog.moveUp(now);
        } while (!hasServing && forceForBroadcast(backlog.head(), stuck, now));
    }

    /** Returns whether the message has left the queue. One that follows all broadcasts does not. */
    private boolean forceForBroadcast(@Nullable Attempt waiting, List<ReplicaLoad> replicas, long now) {
        return waiting != null
                && waiting.call().number() <= backlog.lastBroadcast()
                && forceAtOneOf(replicas, waiting, now);
    }

    private boolean skipsSlots(Attempt waiting) {
        return isHandingOver || waiting.call().number() <= backlog.lastInCycle();
    }

    /** For a message whose keeper takes no more requests. Returns whether it has another keeper. */
    private boolean rescue(Attempt waiting, long now) {
        RunningReplicas running = ongoing.replicas();
        if (running.replicas().stream().anyMatch(it -> it.isUsable() && !it.lacksHeap() && order.keepAt(waiting, it))) {
            return true;
        }
        ReplicaLoad keeper = Objects.requireNonNull(order.keeperOf(waiting.call()));
        if (keeper.lacksHeap() && keeper.isUsable() && keeper.isListed()) {
            return giveUpOrder(waiting);
        }
        Failure whyItStays = waiting.call().whyItStays();
        if (!keeper.hasEnded() && dispatcher.sender.reaches(keeper.replica())) {
            if (keeper.isReachable() && order.isNextAt(waiting.call(), keeper)) {
                force(waiting, keeper, now);
            }
        } else if (whyItStays != null) {
            backlog.staying.keeperEnded(waiting, whyItStays, now);
        } else if (waiting.call().addressee() != null) {
            String why =
                    "replica " + keeper.replica() + " has ended before it got this message, which was for it alone";
            ongoing.fail(waiting, new NotRunning(ongoing.deployment, why), now);
        } else if (others.share() > 0
                ? !passOn(waiting, now)
                : running.replicas().stream().anyMatch(ReplicaLoad::isUsable)) {
            String why = "replica " + keeper.replica() + " has ended, and all others have had later messages";
            ongoing.fail(waiting, new NotRunning(ongoing.deployment, why), now);
        }
        return false;
    }

    /**
     * For a message that would fill its keeper's heap, and that all other actors have passed. It arrives late at one of those, unless
     * it would then follow a broadcast. Returns whether it has another keeper.
     */
    private boolean giveUpOrder(Attempt waiting) {
        Optional<ReplicaLoad> other = ongoing.replicas().replicas().stream()
                .filter(it ->
                        it.isUsable() && it.takesMessages() && waiting.call().mayGoTo(it))
                .filter(_ -> waiting.call().number() > latestSpread)
                .min(Comparator.comparing((ReplicaLoad it) -> order.firstKeptAt(it) != null)
                        .thenComparingInt(ReplicaLoad::reserved));
        other.ifPresent(it -> order.keepOutOfOrder(waiting, it));
        return other.isPresent();
    }

    private boolean shareOut(Attempt waiting, long now) {
        double share = others.share();
        if (share == 0
                || (share < 1 && (credit < 1 || waiting.call().run().first().isBroadcast()))
                || !passOn(waiting, now)) {
            return false;
        }
        credit = Math.max(0, credit - 1);
        return true;
    }

    private boolean passOn(Attempt waiting, long now) {
        if (waiting.call().number() < latestAtOthers
                || waiting.call().addressee() != null
                || waiting.call().run().first().hasHashKey()
                || waiting.call().whyItStays() != null) {
            return false;
        }
        ongoing.withdraw(waiting, now);
        passOn(waiting.call(), now);
        return true;
    }

    private void passOn(Call message, long now) {
        latestAtOthers = message.number();
        message.run().messages().forEach(others::tell);
        message.answer(PASSED_ON, now);
    }

    private boolean forceAtOneOf(List<ReplicaLoad> replicas, Attempt waiting, long now) {
        ReplicaLoad replica = leastBusyFor(waiting.call(), replicas);
        if (replica != null) {
            force(waiting, replica, now);
            if (waiting.stage() == Attempt.Stage.WAITING && !waiting.call().mayGoTo(replica)) { // it has proved to stay
                return forceAtOneOf(replicas, waiting, now);
            }
        }
        return waiting.stage() != Attempt.Stage.WAITING;
    }

    private @Nullable ReplicaLoad leastBusyFor(Call message, List<ReplicaLoad> replicas) {
        return replicas.stream()
                .filter(it -> it.isUsable() && it.isConnectionFree() && order.isNextAt(message, it))
                .min(Comparator.comparing((ReplicaLoad it) -> it.isSuspect() || !it.takesMessages())
                        .thenComparingInt(ReplicaLoad::reserved))
                .orElse(null);
    }

    private void force(Attempt waiting, ReplicaLoad replica, long now) {
        waiting.force();
        replica.reserveAgain(1);
        dispatcher.send(waiting, replica, now);
    }
}
