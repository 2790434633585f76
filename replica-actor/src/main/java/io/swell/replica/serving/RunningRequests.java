package io.swell.replica.serving;

import akka.actor.typed.ActorRef;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.context.WorkContext;
import io.swell.replica.gate.GatedJob;
import io.swell.replica.pace.Overdue;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The running requests of a replica, and the ones that must not begin because their callers gave up while they were in
 * its mailbox.
 *
 * <p>A request that is <i>set aside</i> runs on without a slot, and can still be answered.
 */
public final class RunningRequests {

    private record Key(ActorRef<HandleCommand> handle, long requestId) {}

    /** Number of abandoned requests that are remembered. Few are needed, since most have been answered. */
    static final int MOST_GIVEN_UP = 1_000;

    /** Callers also count the requests that are on their way, so they find the slots full before the replica does. */
    private static final double SHORT_FROM_SHARE = 0.75;

    private final int limit;
    private final Consumer<ActiveRequest> wasSetAside;
    private final Overdue overdue = new Overdue();

    /** Ends a call at its timeout, like an ask; null unless the handler is an actor. Others may hold a thread for it. */
    private final @Nullable Consumer<ActiveRequest> endAsk;

    private final RequestGauge gauge;
    /** Oldest first. Changed only under its lock, which {@link #find} takes on other threads. */
    private final Map<Key, ActiveRequest> requests = new LinkedHashMap<>();

    private final Set<Key> givenUp = new LinkedHashSet<>();
    private final AbandonedRequests abandoned;

    /** Answered requests that keep their slots, with the actors of their streams that have not ended. */
    private final Map<ActiveRequest, Set<ActorRef<Void>>> streams = new HashMap<>();
    /** Answers that wait for room on a connection. Each keeps its request's slot, so that they do not pile up. */
    private int unsentAnswers;

    private int setAside;

    public RunningRequests(
            int limit,
            RequestGauge gauge,
            AbandonedRequests abandoned,
            Consumer<ActiveRequest> wasSetAside,
            @Nullable Consumer<ActiveRequest> endAsk) {
        this.limit = limit;
        this.wasSetAside = wasSetAside;
        this.endAsk = endAsk;
        this.gauge = gauge;
        this.abandoned = abandoned;
    }

    boolean contains(Execute execute) {
        return requests.containsKey(keyOf(execute));
    }

    boolean contains(ActorRef<HandleCommand> handle, long requestId) {
        return requests.containsKey(new Key(handle, requestId));
    }

    /** Whether its caller has given up already. */
    boolean wasGivenUp(Execute execute) {
        return !givenUp.isEmpty() && givenUp.remove(keyOf(execute));
    }

    /** Within the limit that protects the host's processors, and what the handler's actor can begin soon. */
    public int freeSlots() {
        if (gauge.isActor()) { // its window knows nothing of a request after its reply
            boolean holdsMore = unsentAnswers > 0 || !streams.isEmpty();
            return Math.min(gauge.roomAtActor(), holdsMore ? freeOwnSlots() : Integer.MAX_VALUE);
        }
        int allowed = Math.min(gauge.allowed() - withSlots() - unsentAnswers, gauge.roomAtActor());
        return Math.min(freeOwnSlots(), allowed);
    }

    /** Without that limit, for calls in a cycle: the requests that have the slots wait for them. */
    int freeOwnSlots() {
        return limit - (endAsk == null ? requests.size() : withSlots()) - unsentAnswers;
    }

    int slots() {
        return gauge.slotsWithin(limit);
    }

    int withSlots() {
        return requests.size() - setAside;
    }

    /** A call has been answered, here or by the deployment's other replicas. */
    public void succeeded(long begunNanos, long nowNanos) {
        overdue.succeeded(begunNanos, nowNanos, slots());
    }

    /** A written {@code max-ongoing-requests} is a limit that user code may rely on, so only measured slots are freed early. */
    boolean areMeasuredSlotsShort() {
        return gauge.measuredSlots() > 0 && withSlots() >= SHORT_FROM_SHARE * slots();
    }

    /** Frees the slots of lost calls. One that still awaits its actor's turn is not lost. */
    public void freeLostCalls(boolean isDraining, long nowNanos) {
        List<ActiveRequest> late = requests.values().stream()
                .takeWhile(call -> !call.hasSlot() || overdue.isOverdue(call.begunNanos(), nowNanos))
                .filter(call -> !call.isAnswered() && !call.awaitsActor())
                .toList();
        boolean areAll = late.stream().filter(WorkContext::hasSlot).count() >= slots();
        boolean isUrgent = !isDraining && areMeasuredSlotsShort() && (endAsk != null || !gauge.areCallsComputing());
        for (ActiveRequest call : late) {
            boolean hasTimedOut = nowNanos - call.deadlineNanos() >= 0;
            if (endAsk != null && (hasTimedOut || (call.isAbandoned() && !call.hasSlot()))) {
                if (isDraining || isUrgent || !call.hasSlot() || overdue.takeAsLost(call.begunNanos(), true, areAll)) {
                    setAside(call);
                    endAsk.accept(call);
                }
            } else if (isUrgent && call.hasSlot() && overdue.takeAsLost(call.begunNanos(), hasTimedOut, areAll)) {
                setAside(call);
            }
        }
    }

    void setAside(ActiveRequest request) {
        if (request.hasSlot() && contains(request.execute())) {
            setHasSlot(request, false);
            wasSetAside.accept(request);
        }
    }

    /** Ends a request that has not run. */
    void withdraw(ActiveRequest request) {
        setHasSlot(request, false);
        end(request);
    }

    List<ActiveRequest> all() {
        return List.copyOf(requests.values());
    }

    private void setHasSlot(ActiveRequest request, boolean hasSlot) {
        if (request.hasSlot() != hasSlot) {
            request.setHasSlot(hasSlot);
            dropJob(request);
            setAside += hasSlot ? -1 : 1;
            gauge.hasSetAside(setAside);
            measure();
        }
    }

    boolean isEmpty() {
        return requests.isEmpty() && unsentAnswers == 0;
    }

    boolean isAnyAwaited() {
        return requests.values().stream().anyMatch(ActiveRequest::isAwaited);
    }

    boolean isAnyCallAwaited() {
        return requests.values().stream().anyMatch(request -> request.isCall() && request.isAwaited());
    }

    boolean hasUnsentAnswers() {
        return unsentAnswers > 0;
    }

    /** The answer of a request that has ended waits. */
    void answerWaits() {
        unsentAnswers++;
    }

    void answerSent() {
        unsentAnswers = Math.max(0, unsentAnswers - 1);
    }

    public void begin(ActiveRequest request) {
        synchronized (requests) {
            requests.put(keyOf(request.execute()), request);
        }
        abandoned.begun(request);
        measure();
    }

    /** Whether it was still running and must be answered now. */
    public boolean end(ActiveRequest request) {
        boolean wasRunning;
        synchronized (requests) {
            wasRunning = requests.remove(keyOf(request.execute()), request);
        }
        if (wasRunning) {
            abandoned.ended(request);
            GatedJob job = request.job();
            if (job != null) {
                job.answered();
            }
            if (request.hasSlot()) {
                Delivery delivery = request.delivery();
                gauge.ended(request.workBegunNanos(), delivery == null ? 1 : delivery.taken());
            } else {
                gauge.hasSetAside(--setAside);
            }
            measure();
        }
        return wasRunning;
    }

    /** Keeps the slot of an answered request until these actors have ended. False if it no longer runs. */
    boolean stream(ActiveRequest request, Set<ActorRef<Void>> actors) {
        if (!contains(request.execute())) {
            return false;
        }
        setHasSlot(request, true);
        abandoned.ended(request); // a stream may last longer than the caller's timeout
        streams.put(request, new HashSet<>(actors));
        return true;
    }

    /** Its writer may still run. If that hangs, the replica is replaced as for any abandoned request. */
    void streamCancelled(ActiveRequest request) {
        if (streams.containsKey(request)) {
            abandoned.begun(request);
        }
    }

    /** Ends and returns the requests whose last stream this was. */
    List<ActiveRequest> streamEnded(ActorRef<Void> actor) {
        List<ActiveRequest> ended = new ArrayList<>();
        streams.forEach((request, actors) -> {
            if (actors.remove(actor) && actors.isEmpty()) {
                ended.add(request);
            }
        });
        ended.forEach(streams::remove);
        ended.forEach(this::end);
        return ended;
    }

    int withStreams() {
        return streams.size();
    }

    /** Tells user code that the caller has given up. False if no such request runs; then it never begins. */
    boolean abandon(Abandon order) {
        Key key = new Key(order.replyTo(), order.requestId());
        ActiveRequest request = requests.get(key);
        if (request == null) {
            givenUp.add(key);
            if (givenUp.size() > MOST_GIVEN_UP) {
                givenUp.remove(givenUp.iterator().next());
            }
            return false;
        }
        abandon(request, order);
        return true;
    }

    /** Runs callbacks of user code. Thread-safe. */
    void abandon(ActiveRequest request, Abandon order) {
        if (request.isAnswered()) {
            return;
        }
        if (order.superseded()) {
            request.supersede();
        } else {
            request.abandon();
            abandoned.abandoned(request);
        }
    }

    /** The running request that an order means. Thread-safe. */
    Optional<ActiveRequest> find(Abandon order) {
        synchronized (requests) {
            return Optional.ofNullable(requests.get(new Key(order.replyTo(), order.requestId())));
        }
    }

    /** Removes all; they must be answered now. */
    List<ActiveRequest> endAll() {
        List<ActiveRequest> ended = List.copyOf(requests.values());
        synchronized (requests) {
            requests.clear();
        }
        ended.forEach(RunningRequests::dropJob);
        streams.clear();
        unsentAnswers = 0;
        setAside = 0;
        gauge.hasSetAside(0);
        abandoned.endedAll();
        measure();
        return ended;
    }

    private static void dropJob(ActiveRequest request) {
        GatedJob job = request.job();
        if (job != null) {
            job.drop();
        }
    }

    private void measure() {
        gauge.has(
                withSlots(),
                requests.isEmpty() ? 0 : requests.values().iterator().next().begunNanos());
    }

    private static Key keyOf(Execute execute) {
        return new Key(execute.replyTo(), execute.requestId());
    }
}
