package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.CallListener;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.transport.Passage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The pure parts of a handle, connected as its actor does. The test plays replicas and clock. */
public class DrivenHandle implements ReplicaSender, CallListener {

    public static final long MILLI = 1_000_000;
    public static final long SECOND = 1_000 * MILLI;
    static final HandleSettings SETTINGS = new HandleSettings(
            Duration.ofMinutes(1),
            Duration.ofMillis(10),
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            Duration.ZERO,
            true);

    final LoadMeter meter = new LoadMeter(0);
    public final OngoingRequests ongoing = new OngoingRequests(Loads.ECHO, meter, this);
    final WaitingMemory memory = new WaitingMemory(Long.MAX_VALUE, request -> new WaitingMemory.Size(0, List.of()));
    final RequestDispatcher dispatcher;
    final ReplicaReplies replies;
    public final List<Attempt> sent = new ArrayList<>();
    final List<Long> abandoned = new ArrayList<>();
    final List<CallEvent> events = new ArrayList<>();
    public final List<RouterNeeds> needs = new ArrayList<>();
    boolean mayRunActor = true;

    DrivenHandle() {
        this(SETTINGS);
    }

    DrivenHandle(HandleSettings settings) {
        dispatcher = new RequestDispatcher(ongoing, settings, memory, this, new SplittableRandom(1), this::woken);
        replies = new ReplicaReplies(dispatcher);
    }

    void route(RunningReplicas replicas, long now) {
        dispatcher.use(replicas);
        dispatcher.dispatch(now);
    }

    boolean complete(long id, Object response, boolean streaming, long now) {
        return replies.completed(
                new RequestCompleted(id, Payload.of(response), false, streaming),
                () -> new RequestOutcome.Completed(response),
                now);
    }

    void complete(long id, RunReceipt receipt, long now) {
        replies.completed(
                new RequestCompleted(id, Payload.of(""), false, false, 0, 0, Optional.of(receipt)),
                () -> new RequestOutcome.Completed(""),
                now);
    }

    boolean fail(long id, String errorType, long now) {
        return replies.failed(new RequestFailed(id, errorType, "failed", false), now);
    }

    boolean refuse(long id, long now) {
        return replies.refused(new RequestRefused(id, new ReplicaId(Loads.ECHO, "any"), false, false), now);
    }

    /** Another handle has made room. */
    void woken() {}

    @Override
    public Optional<RequestOutcome.Failure> execute(Attempt attempt, long waitedNanos, long nextWaitedNanos) {
        sent.add(attempt);
        return attempt.call().content() instanceof RequestOutcome.Failure unsendable
                ? Optional.of(unsendable)
                : Optional.empty();
    }

    @Override
    public int pack(List<RoutedMessage> messages, ReplicaId replica) {
        return messages.size();
    }

    @Override
    public void wasUnreadable(RoutedMessage message, ReplicaId replica, String error) {}

    @Override
    public boolean mustStay(RoutedMessage message) {
        return false;
    }

    @Override
    public void stays(RoutedMessage message, ReplicaId keeper, String why) {}

    @Override
    public boolean mayRunActorHere() {
        return mayRunActor;
    }

    @Override
    public void askForPace(ReplicaId replica) {}

    @Override
    public void abandon(Attempt attempt) {
        abandoned.add(attempt.id());
    }

    @Override
    public Optional<Passage> roundTrip(ReplicaId replica) {
        return Optional.empty();
    }

    @Override
    public void inquire(Attempt attempt) {}

    @Override
    public boolean reaches(ReplicaId replica) {
        return true;
    }

    @Override
    public void declineSlot(ReplicaId replica) {}

    @Override
    public void answered(Call call, RequestOutcome outcome, long queuedNanos, long atReplicaNanos, long tookNanos) {}

    @Override
    public void needs(RouterNeeds reported) {
        needs.add(reported);
    }

    @Override
    public void happened(CallEvent event) {
        events.add(event);
    }
}
