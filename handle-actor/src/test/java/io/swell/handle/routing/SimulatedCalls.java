package io.swell.handle.routing;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The handles of one process and their replicas, in simulated time. */
public final class SimulatedCalls {

    /** A request that takes so long at a replica, and then is answered or fails. */
    public record Work(long nanos, boolean fails) {}

    /** Runs actions in the order of their times. */
    public static final class Clock {
        private record Event(long at, long number, Runnable action) {}

        private final PriorityQueue<Event> events =
                new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
        private long lastNumber;
        public long now;

        public void after(long nanos, Runnable action) {
            events.add(new Event(now + nanos, lastNumber++, action));
        }

        public void run() {
            for (Event next = events.poll(); next != null; next = events.poll()) {
                now = next.at();
                next.action().run();
            }
        }
    }

    public final Clock clock = new Clock();
    public final List<CallEvent> events = new ArrayList<>();

    /** What a replica, by its index, makes of a request. */
    public BiFunction<Integer, Work, Work> atReplica = (replica, work) -> work;

    /** Whether handlers stop when their callers give up. */
    public boolean handlersStop;

    public int maxQueued = -1;

    public HandleSettings settings = DrivenHandle.SETTINGS;

    private final Map<Integer, Handle> handles = new HashMap<>();
    private final WaitingLine line = new WaitingLine();
    private final CallHistory history = new CallHistory();
    private RunningReplicas table = RunningReplicas.NOT_KNOWN_YET;

    /** Replaces all replicas by new ones. */
    public void run(int replicas, int slots) {
        RoutingLimits limits = new RoutingLimits(slots, maxQueued, Optional.empty());
        table = new RunningReplicas(
                1, Availability.DEPLOYED, "", limits, Loads.replicas(replicas), line, history, null);
        handles.values().forEach(handle -> handle.turn(() -> handle.route(table, clock.now)));
    }

    public List<ReplicaLoad> replicas() {
        return table.replicas();
    }

    public void call(int handleNumber, Work work, int priority, long timeoutNanos, Consumer<RequestOutcome> caller) {
        call(handleNumber, work, null, priority, timeoutNanos, caller);
    }

    public void call(
            int handleNumber,
            Work work,
            @Nullable String key,
            int priority,
            long timeoutNanos,
            Consumer<RequestOutcome> caller) {
        Handle handle = handles.computeIfAbsent(handleNumber, number -> new Handle());
        Call call = new Call(
                work,
                CallContext.NONE,
                CallChain.NONE.withPriority(priority),
                false,
                outcome -> clock.after(0, () -> caller.accept(outcome)),
                clock.now,
                timeoutNanos);
        call.keyedBy(key);
        handle.turn(() -> handle.dispatcher.call(call, clock.now));
    }

    private final class Handle extends DrivenHandle {
        private long timerNanos = Long.MAX_VALUE;

        Handle() {
            super(settings);
            dispatcher.use(table);
        }

        /** Processes a message, and sets the timer as the actor does. */
        void turn(Runnable message) {
            message.run();
            long due = Math.max(clock.now, dispatcher.nextDue().orElse(Long.MAX_VALUE));
            if (due < timerNanos) {
                timerNanos = due;
                clock.after(due - clock.now, () -> {
                    if (timerNanos == due) {
                        timerNanos = Long.MAX_VALUE;
                        turn(() -> dispatcher.dispatch(clock.now));
                    }
                });
            }
        }

        @Override
        void woken() {
            clock.after(0, () -> turn(() -> dispatcher.dispatch(clock.now)));
        }

        @Override
        public Optional<RequestOutcome.Failure> execute(Attempt attempt, long waitedNanos, long nextWaitedNanos) {
            Work work = atReplica.apply(table.replicas().indexOf(attempt.replica()), (Work)
                    attempt.call().content());
            long id = attempt.id();
            answerAfter(work.nanos(), id, work.fails());
            return Optional.empty();
        }

        @Override
        public void abandon(Attempt attempt) {
            if (handlersStop) {
                answerAfter(MILLI, attempt.id(), true);
            }
        }

        private void answerAfter(long nanos, long id, boolean fails) {
            clock.after(
                    nanos,
                    () -> turn(() -> {
                        if (fails) {
                            fail(id, "IllegalArgumentException", clock.now);
                        } else {
                            complete(id, "done", false, clock.now);
                        }
                    }));
        }

        @Override
        public void happened(CallEvent event) {
            SimulatedCalls.this.events.add(event);
        }
    }
}
