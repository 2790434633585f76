package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.HandleCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ActorSeat}s of this JVM's actors at the queue of one handle. Those actors run the handle's code on their own threads, so the monitor
 * of its {@link OngoingRequests} guards all of its state.
 *
 * <p>The handle's actor does not see a quick message. So after any it gets a <i>tick</i>, at which it counts them, books those that have
 * become long, and looks after what still waits.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class Seats {

    /** The actor of the handle. */
    public interface Handle {

        long nanoTime();

        /** Gives it an event at once. */
        void wake();

        /** Sends the handle's actor a message, at which it calls {@link Seats#tick}. */
        void tick();

        /** Runs a short task on the thread of Akka's scheduler. */
        void after(Duration delay, Runnable task);

        /** Needs the lock, as does the next. */
        void apply(HandleCommand answer, long now);

        /** Does on this thread what it does at any event: it takes in the arrivals, sends what it can, and sets its timers. */
        void catchUp(long now);
    }

    /** Akka's scheduler rounds it up to its tick, of 10 ms by default. */
    private static final Duration SOON = Duration.ofMillis(1);

    /** While all actors rest, only the counts need a tick, and those can wait. */
    private static final Duration LATER = Duration.ofMillis(100);

    private static final int WAITS_IN_MEAN = 16;

    final RequestDispatcher dispatcher;
    final MessageBacklog backlog;
    final Arrivals arrivals;
    final Handle handle;
    private final Map<ReplicaLoad, ActorSeat> byReplica = new HashMap<>(2);
    private final Queue<HandleCommand> answers = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final AtomicBoolean isTickPlanned = new AtomicBoolean();
    private final AtomicBoolean isCountPlanned = new AtomicBoolean();

    /** Whether any free actor may have any new message, so that the {@code ReplicaPicker} has nothing to decide. */
    boolean allowQuick;

    /** False while new messages are refused. */
    boolean acceptArrivals;

    /** Whether actors have {@code EvenShares}. */
    boolean areSpread;

    /** The mean time for which actors have lately waited for the handle's lock after a request. */
    long lockWaitNanos;

    boolean hasRemote;
    long sloNanos = Long.MAX_VALUE;

    Seats(RequestDispatcher dispatcher, MessageBacklog backlog, Arrivals arrivals, Handle handle) {
        this.dispatcher = dispatcher;
        this.backlog = backlog;
        this.arrivals = arrivals;
        this.handle = handle;
    }

    /** Null unless the replica is an actor of this JVM. */
    @Nullable
    ActorSeat of(ReplicaLoad replica) {
        return replica.isHere() ? byReplica.get(replica) : null;
    }

    /** To be called when the routes have changed, before anything is sent. */
    void followRoutes(long now) {
        for (ActorSeat seat : List.copyOf(byReplica.values())) {
            if (!dispatcher.sender.reaches(seat.replica.replica())) {
                byReplica.remove(seat.replica);
                seat.leave(now);
            }
        }
        RunningReplicas running = dispatcher.ongoing.replicas();
        running.withTried()
                .filter(it -> it.isHere() && !byReplica.containsKey(it))
                .forEach(it -> ActorSeat.join(it, this).ifPresent(seat -> byReplica.put(it, seat)));
        arrivals.setReplicas(running.replicas().size());
        hasRemote = running.replicas().stream().anyMatch(it -> !it.isHere());
        sloNanos = running.limits().sloWait().map(Nanos::of).orElse(Long.MAX_VALUE);
    }

    void answer(HandleCommand answer, boolean wakesHandle) {
        answers.add(answer);
        if (wakesHandle && !isWoken.getAndSet(true)) {
            handle.wake();
        }
    }

    void waitedForLock(long nanos) {
        lockWaitNanos += (nanos - lockWaitNanos) / WAITS_IN_MEAN;
    }

    boolean hasAnswers() {
        return !answers.isEmpty();
    }

    /** To be called before anything else of an event, or of a {@link Handle#catchUp}. */
    public void applyAnswers(long now) {
        if (byReplica.isEmpty() && answers.isEmpty()) {
            return;
        }
        if (areSpread) {
            byReplica.values().forEach(seat -> seat.useUpShare(now));
        }
        isWoken.set(false);
        for (HandleCommand answer = answers.poll(); answer != null; answer = answers.poll()) {
            handle.apply(answer, now);
        }
    }

    /**
     * To be called after each event.
     *
     * @param accepts whether the handle takes new messages
     * @param isOrdinary whether only its own replicas get them, and only when those have room
     */
    void review(boolean accepts, boolean isOrdinary) {
        if (byReplica.isEmpty()) {
            return;
        }
        RunningReplicas running = dispatcher.ongoing.replicas();
        acceptArrivals = accepts;
        areSpread = running.history().shares().appliesTo(running.replicas());
        allowQuick = isOrdinary
                && running.treatsAllAlike()
                && running.limits().maxQueuedRequests() < 0
                && !dispatcher.sender.copiesLocally();
        if (!allowQuick || !accepts) {
            byReplica.values().forEach(seat -> arrivals.setBusy(seat, false));
        }
    }

    void planTick() {
        if (!isTickPlanned.get() && !isTickPlanned.getAndSet(true)) {
            handle.after(SOON, this::tickUnlessAtRest);
        }
    }

    private void tickUnlessAtRest() {
        isTickPlanned.set(false);
        if (!arrivals.isAtRest()) {
            if (!isTickPlanned.getAndSet(true)) {
                handle.tick();
            }
        } else if (!isCountPlanned.getAndSet(true)) {
            handle.after(LATER, () -> {
                isCountPlanned.set(false);
                handle.tick();
            });
        }
    }

    /** An event must follow. */
    public void tick(long now) {
        isTickPlanned.set(false);
        byReplica.values().forEach(seat -> seat.tick(now));
    }

    /** The handle stops. Its open quick messages are requests afterwards. */
    public void close(long now) {
        byReplica.values().forEach(seat -> seat.leave(now));
        byReplica.clear();
    }
}
