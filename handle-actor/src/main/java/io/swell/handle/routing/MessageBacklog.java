package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.CallQueue;
import io.swell.handle.queue.KeyLines;
import io.swell.handle.queue.MessageOrder;
import io.swell.handle.queue.ReadyMessages;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.queue.Run;
import io.swell.handle.replicas.KeyedChoice;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.Window;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.NestedCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a handle's routers that have never been sent, in order of arrival. Only the oldest, the <i>head</i>, is a {@link Call} in
 * the handle's queue. When it gets a replica, those behind it join its run. A message that must wait for its key stays in the {@link KeyLines}, and
 * then takes the place that its arrival gives it.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class MessageBacklog {

    /** A run is booked with the times of its first message. The others have arrived within 1 ms of it, or a hundredth of its wait. */
    private static final long TOGETHER_NANOS = 1_000_000;

    private static final int WAIT_DIVISOR = 100;

    private enum Way {
        TO_REPLICAS,
        /** There is no head, since another node may take the messages. */
        HELD,
        TO_ANOTHER_NODE
    }

    final StayingMessages staying;
    final LostMessages lost;
    final MessageOrder order;
    final BroadcastGate gate = new BroadcastGate();
    private final RequestDispatcher dispatcher;
    private final OngoingRequests ongoing;
    private final long timeoutNanos;
    private final Supplier<CallContext> contexts;
    private final Shedding shedding;
    private final Consumer<RoutedMessage> onBroadcast;

    private final ReadyMessages behindHead = new ReadyMessages();
    private final KeyLines keys = new KeyLines();

    /** Messages that have just got their keys. They join the others at the next look, which knows the time. */
    private final List<RoutedMessage> unlocked = new ArrayList<>(0);

    private final Consumer<List<RoutedMessage>> atEnd = this::ended;

    private Way way = Way.TO_REPLICAS;

    private @Nullable Attempt head;

    /** Null unless its messages get copies on another node. */
    @Nullable
    SpareCopies copies;

    private long lastNumber;
    private long lastBroadcast;

    /** How many of the newest messages have not been {@linkplain #admit admitted}. */
    private int unadmitted;

    private long lastInCycle;
    private long lastArrivalNanos;

    MessageBacklog(
            RequestDispatcher dispatcher,
            MessageOrder order,
            long timeoutNanos,
            Supplier<CallContext> contexts,
            Consumer<RoutedMessage> onBroadcast) {
        this.onBroadcast = onBroadcast;
        this.dispatcher = dispatcher;
        this.ongoing = dispatcher.ongoing;
        this.order = order;
        this.staying = new StayingMessages(ongoing, order, dispatcher.sender);
        this.lost = new LostMessages(ongoing, this);
        this.timeoutNanos = timeoutNanos;
        this.contexts = contexts;
        this.shedding = new Shedding(timeoutNanos);
    }

    /** Without the head, and without those that wait for their keys. */
    int size() {
        return behindHead.size();
    }

    /** The messages that wait for their keys, or have only just got them. */
    int behindKeys() {
        return keys.waiting().size() + unlocked.size();
    }

    /** 0 if none waits for its key. */
    long longestKeyWaitNanos(long now) {
        return keys.waiting().isEmpty() ? 0 : now - keys.waiting().getFirst().arrivedNanos;
    }

    /** Whether a message has got its key since the last {@link #moveUp}. */
    boolean hasUnlocked() {
        return !unlocked.isEmpty();
    }

    void add(List<RoutedMessage> messages, @Nullable NestedCall nested, long arrivedNanos, long now) {
        RoutedMessage.Nesting nesting = null;
        if (nested != null) {
            nesting = new RoutedMessage.Nesting(nested, nested.chain());
            nested.began(now, messages.size());
        }
        ongoing.acceptMessages(messages.size());
        int ready = 0;
        int arrivals = 0;
        for (RoutedMessage message : messages) {
            number(message, arrivedNanos);
            message.nesting = nesting;
            if (!message.hasOrderKey() || keys.acquire(message)) {
                behindHead.append(message);
                ready++;
                arrivals += isArrival(message, now) ? 1 : 0;
            } else {
                admitBehindKey(message, now);
            }
        }
        lastInCycle = nesting != null && nesting.chain().spareSlots() > 0 ? lastNumber : lastInCycle;
        unadmitted = Math.min(size(), unadmitted + ready);
        ongoing.countArrivals(arrivals, now);
    }

    /** For a message that is load from now on. False if its stream has foretold it, and it is counted now. */
    private boolean isArrival(RoutedMessage message, long now) {
        RoutedMessage.Source sender = message.source;
        if (sender.foretold == 0) {
            return true;
        }
        sender.foretold--;
        if (sender.foretoldQueued > 0) {
            sender.foretoldQueued--;
        } else {
            ongoing.countQueued(1, now);
        }
        return false;
    }

    private void admitBehindKey(RoutedMessage message, long now) {
        RoutedMessage.Source router = message.source;
        Rejected why =
                Admission.refusalOf(message, router.behindKeys++ + router.waiting, ongoing, dispatcher.memory, now);
        if (why != null) {
            failBehindKey(message, why, now);
        }
    }

    private void failBehindKey(RoutedMessage message, RequestOutcome.Failure why, long now) {
        keys.remove(message);
        message.source.behindKeys--;
        ongoing.countArrivals(1, now);
        ongoing.failMessages(callOf(List.of(message)), why, false, now);
    }

    private void ended(List<RoutedMessage> messages) {
        dispatcher.memory.release(ongoing.deployment, messages);
        messages.forEach(this::leaves);
    }

    /** The message ends, or goes to another node. */
    void leaves(RoutedMessage message) {
        if (copies != null) {
            copies.hasEnded(message);
        }
        RoutedMessage next = message.hasOrderKey() ? keys.release(message) : null;
        if (next != null) {
            next.source.behindKeys--;
            unlocked.add(next);
        }
    }

    private void takeInUnlocked(long now) {
        if (!unlocked.isEmpty()) {
            for (RoutedMessage message : unlocked) {
                insert(message, now);
                ongoing.countArrivals(isArrival(message, now) ? 1 : 0, now);
            }
            unlocked.clear();
        }
    }

    /** For a message that counts as queued already. It may be older than the head. */
    void insert(RoutedMessage message, long now) {
        Attempt first = head();
        if (first != null && first.call().number() > message.number) {
            putBack(first, now);
        }
        behindHead.insert(message);
    }

    /** The messages that were added since the last call and still wait, in order. */
    List<RoutedMessage> takeUnadmitted() {
        List<RoutedMessage> newest = behindHead.newest(unadmitted);
        unadmitted = 0;
        return newest;
    }

    boolean hasUnadmitted() {
        return unadmitted > 0 && !behindHead.isEmpty();
    }

    /** Whether all that wait may go to any replica, and have never been sent. */
    boolean hasOnlyNew() {
        return way == Way.TO_REPLICAS && ongoing.attempts.queue().size() == (head() == null ? 0 : 1);
    }

    /** Null for none. */
    @Nullable
    RoutedMessage oldest(long now) {
        takeInUnlocked(now);
        Attempt first = head();
        return first == null ? behindHead.peek() : first.call().run().first();
    }

    /** Whether a local actor may take it without a request. One that is near its timeout may have to be shed. */
    boolean isPlain(RoutedMessage message, long now) {
        return !message.travelsAlone()
                && !message.awaitsDrop()
                && message.nesting == null
                && now - message.arrivedNanos < timeoutNanos / 2;
    }

    /** It still counts as queued. */
    void takeOldest(long now) {
        Attempt first = head();
        if (first == null) {
            behindHead.remove();
        } else {
            ongoing.attempts.end(first, now);
            ongoing.waitsOutside(true, now);
        }
    }

    /** False once another node has taken messages, since those that came back would have to follow later ones of their keys. */
    boolean takesMessagesBack() {
        return way != Way.TO_ANOTHER_NODE;
    }

    long lastNumber() {
        return lastNumber;
    }

    /** Each message arrives later than the one before it, since the queue is sorted by arrival. */
    void number(RoutedMessage message, long arrivedNanos) {
        lastArrivalNanos = lastNumber > 0 && arrivedNanos - lastArrivalNanos <= 0 ? lastArrivalNanos + 1 : arrivedNanos;
        message.arrivedNanos = lastArrivalNanos;
        message.number = ++lastNumber;
        message.source.open++;
        lastBroadcast = message.isBroadcast() ? lastNumber : lastBroadcast;
    }

    /** The number of the latest message in a cycle of calls; 0 for none. */
    long lastInCycle() {
        return lastInCycle;
    }

    /** The number of the latest broadcast; 0 for none. */
    long lastBroadcast() {
        return lastBroadcast;
    }

    /** Whether a broadcast has not found its first replica yet, or a message with a hash key waits for the actors to be held. */
    boolean needsHold() {
        Attempt first = head();
        return first != null
                && (first.call().number() <= lastBroadcast
                        || first.call().run().first().hasHashKey());
    }

    /** The waiting messages that only a local actor can take, with those that they hold up. */
    int stayingQueued(long now) {
        Attempt first = head();
        boolean areAll = order.staying() >= StayingMessages.MOST_WAITING
                || (first != null && staying.fill(first.call(), this::messages, now));
        return order.staying() + (areAll ? size() + (first == null ? 0 : 1) : 0);
    }

    /** Applies the limits of queue and memory to those of the newest messages that could not be sent at once. */
    void admit(List<RoutedMessage> newest, long now) {
        if (newest.isEmpty()) {
            return;
        }
        List<RoutedMessage> waiting =
                newest.subList(newest.size() - behindHead.removeNewest(newest.size()), newest.size());
        if (order.staying() > 0) {
            order.stayingFrom(newest.getFirst().number).forEach(it -> admitStaying(it, now));
        }
        Attempt first = head();
        if (first != null && first.call().number() >= newest.getFirst().number) {
            RoutedMessage message = first.call().run().first();
            Rejected why = Admission.refusalOf(message, message.source.staying, ongoing, dispatcher.memory, now);
            if (why != null) {
                ongoing.fail(first, why, now);
                first = null;
            }
        }
        RoutedMessage.Source ofHead = first == null ? null : first.call().run().first().source;
        for (RoutedMessage message : waiting) {
            int ahead = message.source.staying
                    + message.source.behindKeys
                    + message.source.waiting
                    + (message.source == ofHead ? 1 : 0);
            Rejected why = Admission.refusalOf(message, ahead, ongoing, dispatcher.memory, now);
            if (why == null) {
                behindHead.append(message);
            } else {
                ongoing.failMessages(callOf(List.of(message)), why, false, now);
            }
        }
    }

    private void admitStaying(Attempt waiting, long now) {
        RoutedMessage message = waiting.call().run().first();
        Rejected why = Admission.refusalOf(message, message.source.staying - 1, ongoing, dispatcher.memory, now);
        if (why != null) {
            ongoing.fail(waiting, why, now);
        }
    }

    /** Sees to it that the oldest message which still has time is the head. */
    void moveUp(long now) {
        if (way == Way.TO_ANOTHER_NODE) {
            failRefused(now);
        }
        while (!keys.waiting().isEmpty() && longestKeyWaitNanos(now) >= timeoutNanos) {
            Duration timeout = Duration.ofNanos(timeoutNanos);
            failBehindKey(
                    keys.waiting().getFirst(),
                    new Expired(ongoing.deployment, timeout, false, "earlier messages with its key have not ended"),
                    now);
        }
        for (Attempt first = nextHead(now); first != null; first = nextHead(now)) {
            Call call = first.call();
            if (call.remainingNanos(now) <= 0) {
                ongoing.timedOut(first, now);
            } else if (shedding.drops(call.arrivedNanos(), lastArrivalNanos, ongoing, now)) {
                ongoing.listener.happened(CallEvent.REFUSED_DEADLINE);
                ongoing.fail(first, new Expired(ongoing.deployment, call.timeout(), false, Shedding.WHY), now);
            } else {
                call.setAtGate(isHeldBack(call.run().first(), now));
                if (!call.run().first().hasHashKey() || !giveToItsActor(first, now)) {
                    return;
                }
            }
        }
        shedding.caughtUp();
        behindHead.trim();
    }

    /** Whether the head must wait although an actor is free. */
    private boolean isHeldBack(RoutedMessage first, long now) {
        if (first.isBroadcast()) {
            return gate.isClosed(ongoing.replicas(), now)
                    || (!keys.waiting().isEmpty() && keys.waiting().getFirst().number < first.number);
        }
        return first.hasHashKey() || lost.holdsBack(first);
    }

    /**
     * Makes the actor of its key the keeper of the head, as for the copy of a broadcast. So a busy actor holds up no message for another
     * one, unless very many wait. Returns whether there is room for a new head.
     */
    private boolean giveToItsActor(Attempt first, long now) {
        RoutedMessage message = first.call().run().first();
        int ahead = ongoing.attempts.queue().size() - 1;
        ReplicaLoad actor = gate.isClosed(ongoing.replicas(), now) || ahead >= StayingMessages.MOST_WAITING
                ? null
                : KeyedChoice.homeOf(message.key(), ongoing.replicas().replicas());
        if (actor == null) {
            return false;
        }
        head = null;
        Rejected why = Admission.refusalOf(message, ahead, ongoing, dispatcher.memory, now);
        if (why == null) {
            first.call().setAtGate(false);
            first.call().addressTo(actor);
            order.keepOutOfOrder(first, actor);
        } else {
            ongoing.fail(first, why, now);
        }
        return true;
    }

    private @Nullable Attempt nextHead(long now) {
        takeInUnlocked(now);
        if (head != null && head() == null) {
            if (head.outcome() instanceof Expired) {
                shedding.expired(now);
            }
            head = null;
        }
        if (head == null
                && way == Way.TO_REPLICAS
                && !behindHead.isEmpty()
                && order.staying() < StayingMessages.MOST_WAITING) {
            head = ongoing.attempts.begin(callOf(List.of(behindHead.remove())), now);
            ongoing.attempts.queue().add(head);
        }
        return head;
    }

    /** Null once it was sent. */
    @Nullable
    Attempt head() {
        return head != null && head.stage() == Attempt.Stage.WAITING && !head.wasSent() ? head : null;
    }

    /** Fills the head, or splits a run that was refused, for the replica at which one message has been reserved. */
    void fit(Attempt attempt, ReplicaLoad replica, @Nullable ActorSeat seat, long now) {
        RunningReplicas running = ongoing.replicas();
        Run run = attempt.call().run();
        boolean isHead = attempt == head();
        int most = running.longestRunAt(replica, now);
        int ofStarved = seat == null || !isHead ? 1 : seat.runOfStarved();
        if (seat != null) {
            most = Math.max(ofStarved, Math.min(most, seat.longestRunOf(run.first())));
            most = alikeAtFront(run.first(), most, isHead && replica.isPulling());
        } else if (isHead) {
            most = Math.clamp(running.shareOf(replica, replica.reserved() - 1, ongoing.waiting()), 1, most);
        }
        List<RoutedMessage> offered = isHead
                ? runFrom(run.first(), most, ofStarved > 1 ? Long.MAX_VALUE : togetherNanos(run.first(), now))
                : run.messages().subList(0, Math.min(most, attempt.call().size()));
        int size = offered.size() == 1 ? 1 : dispatcher.sender.pack(offered, replica.replica());
        if (isHead) {
            run.carry(take(offered, size));

        } else if (size < attempt.call().size()) {
            ongoing.attempts.split(attempt, size, now);
        }
        replica.resize(size - 1);
        if (isHead && run.first().isBroadcast()) {
            spread(attempt.call(), replica, now);
        }
    }

    /** How many of so many messages have the class of the head, if that matters. A slow one must not join a run of quick ones. */
    private int alikeAtFront(RoutedMessage head, int most, boolean matters) {
        if (!matters) {
            return most;
        }
        int alike = 1;
        for (Iterator<RoutedMessage> next = behindHead.iterator();
                alike < most
                        && next.hasNext()
                        && next.next().content().getClass() == head.content().getClass(); ) {
            alike++;
        }
        return alike;
    }

    /** A broadcast has found its first replica. Each other one becomes the keeper of a copy, and so gets no later message before it. */
    private void spread(Call broadcast, ReplicaLoad first, long now) {
        broadcast.addressTo(first);
        ongoing.replicas()
                .withTried()
                .filter(other -> !broadcast.mayGoTo(other) && !other.hasEnded())
                .forEach(other -> queueFor(other, broadcast.run().first().copy(), now));
        onBroadcast.accept(broadcast.run().first());
    }

    private void queueFor(ReplicaLoad replica, RoutedMessage copy, long now) {
        if (copy.nesting != null) {
            copy.nesting.call().began(now, 1);
        }
        ongoing.acceptMessages(1);
        ongoing.countArrivals(1, now);
        Call call = callOf(List.of(copy));
        call.addressTo(replica);
        Attempt waiting = ongoing.attempts.begin(call, now);
        ongoing.attempts.queue().add(waiting);
        order.keepAt(waiting, replica);
    }

    /** The message, and those at the front that may travel with it. They stay until they are taken. */
    private List<RoutedMessage> runFrom(RoutedMessage first, int most, long together) {
        List<RoutedMessage> run = new ArrayList<>(Math.min(most, 1 + size()));
        run.add(first);
        for (RoutedMessage next : behindHead) {
            if (run.size() == most
                    || next.arrivedNanos - first.arrivedNanos > together
                    || !next.isLike(first)
                    || next.awaitsDrop()) {
                break;
            }
            run.add(next);
        }
        return run;
    }

    private List<RoutedMessage> nextRun(int most, long now) {
        RoutedMessage first = behindHead.remove();
        return runFrom(first, most, togetherNanos(first, now));
    }

    private static long togetherNanos(RoutedMessage first, long now) {
        return Math.max(TOGETHER_NANOS, (now - first.arrivedNanos) / WAIT_DIVISOR);
    }

    private List<RoutedMessage> take(List<RoutedMessage> run, int size) {
        for (int i = 1; i < size; i++) {
            behindHead.remove();
        }
        return size == run.size() ? run : List.copyOf(run.subList(0, size));
    }

    /** All that wait: in order those that are ready, and then the others. */
    Stream<RoutedMessage> messages() {
        return Stream.concat(
                Stream.concat(
                        Stream.ofNullable(head()).map(it -> it.call().run().first()), behindHead.stream()),
                Stream.concat(unlocked.stream(), keys.waiting().stream()));
    }

    /** The first of the {@link #messages}. */
    List<RoutedMessage> firstOfMessages(int most) {
        return most == 0 ? List.of() : messages().limit(most).toList();
    }

    /** Those that have arrived after the message with this number, in no order, and with those that wait for the actors of their hash keys. */
    List<RoutedMessage> messagesAfter(long number) {
        return Stream.of(
                        Stream.ofNullable(head()).map(it -> it.call().run().first()),
                        order.keptAfter(number)
                                .map(it -> it.call().run().first())
                                .filter(RoutedMessage::hasHashKey),
                        behindHead.after(number),
                        unlocked.stream(),
                        keys.waiting().reversed().stream().takeWhile(it -> it.number > number))
                .flatMap(some -> some)
                .filter(it -> it.number > number)
                .toList();
    }

    /** Sends no more messages to replicas. */
    void hold(long now) {
        way = Way.HELD;
        Attempt first = head();
        if (first != null) {
            putBack(first, now);
        }
    }

    private void putBack(Attempt first, long now) {
        ongoing.attempts.end(first, now);
        ongoing.waitsOutside(true, now);
        behindHead.insert(first.call().run().first());
    }

    void release() {
        way = Way.TO_REPLICAS;
    }

    /** The next run of a backlog that is held and not empty. */
    List<RoutedMessage> front(int most, long now) {
        List<RoutedMessage> run = nextRun(most, now);
        behindHead.insert(run.getFirst());
        return run;
    }

    Call takeAway(int size) {
        way = Way.TO_ANOTHER_NODE;
        List<RoutedMessage> piece =
                Stream.generate(behindHead::remove).limit(size).toList();
        piece.forEach(this::leaves); // the other node keeps the order of their keys
        return callOf(piece);
    }

    /** The other node may have sent later messages to any replica. */
    private void failRefused(long now) {
        CallQueue queue = ongoing.attempts.queue();
        for (Attempt refused = queue.first(); refused != null; refused = queue.first()) {
            ongoing.fail(
                    refused,
                    new NotRunning(
                            ongoing.deployment,
                            "its replica gave it back, and another process has taken the later messages"),
                    now);
        }
    }

    /** Fails those of the waiting messages, also if they have been given back. */
    void failWaiting(Predicate<RoutedMessage> which, RequestOutcome.Failure why, long now) {
        keys.waiting().stream().filter(which).toList().forEach(it -> failBehindKey(it, why, now));
        takeInUnlocked(now);
        Attempt first = head();
        if (first != null) {
            putBack(first, now);
        }
        behindHead.removeAll(which).forEach(it -> ongoing.failMessages(callOf(List.of(it)), why, false, now));
        order.waitingAgain().stream()
                .filter(run -> run.call().run().messages().stream().allMatch(which))
                .forEach(run -> ongoing.fail(run, why, now));
    }

    /** The messages of this sender that wait for an actor, and have never been sent. */
    int readyOf(RoutedMessage.Source sender) {
        Attempt first = head();
        return sender.waiting + (first != null && first.call().run().first().source == sender ? 1 : 0);
    }

    /** Fails the messages behind the head. */
    void failAll(RequestOutcome.Failure why, long now) {
        List.copyOf(keys.waiting()).forEach(message -> failBehindKey(message, why, now));
        takeInUnlocked(now);
        while (!behindHead.isEmpty()) {
            List<RoutedMessage> run = nextRun(Window.LONGEST_RUN, now);
            ongoing.failMessages(callOf(take(run, run.size())), why, false, now);
        }
    }

    Call callOf(List<RoutedMessage> messages) {
        RoutedMessage.Own own = messages.getFirst().own;
        return Call.of(new Run(messages, atEnd), own == null ? contexts.get() : own.context(), order, timeoutNanos);
    }
}
