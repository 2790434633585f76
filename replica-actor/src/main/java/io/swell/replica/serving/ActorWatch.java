package io.swell.replica.serving;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRefResolver;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.turns.ActorInbox;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Inquire;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Acts on the state of a replica's actor: tells handles and the host, gives messages back, and frees slots. Guarded by its {@link ServedCalls}. */
final class ActorWatch {

    private static final Sickness WITHOUT_HEAP = new Sickness(
            ServingState.WITHOUT_HEAP, "its node has no room for what an actor keeps after its first message");

    final ActorInbox inbox;
    private final Work.Site site;
    private final RunningRequests requests;
    private final MessageDoor door;
    private final GatePass gate;
    private final Answers answers;
    private final PaceNews handles;
    private Optional<Sickness> told = Optional.empty();

    /** Such an actor may have been paused, and a new one would work through the pause. So it is replaced only if a turn hangs. */
    private boolean hasHadBroadcast;

    ActorWatch(
            ActorInbox inbox,
            Work.Site site,
            RunningRequests requests,
            MessageDoor door,
            GatePass gate,
            Answers answers) {
        this.inbox = inbox;
        this.site = site;
        this.requests = requests;
        this.door = door;
        this.gate = gate;
        this.answers = answers;
        this.handles = new PaceNews(answers::paceChanged);
    }

    /** The requests of a handler that only has an actor are not all in it, so a window would hold back too many. */
    private boolean tellsPace() {
        return site.gauge().isActor();
    }

    private ReplicaPace pace(long nowNanos) {
        ReplicaPace pace =
                inbox.read(state -> state.pace(site.gauge().allowedFor(state), requests.withStreams(), nowNanos));
        return gate.lacksHeap() && pace.state().takesMessages() ? pace.withState(ServingState.WITHOUT_HEAP) : pace;
    }

    void arrives(Execute execute, long nowNanos) {
        hasHadBroadcast |= execute.routed().filter(Routed::broadcast).isPresent();
        if (tellsPace()) {
            handles.heardFrom(execute.replyTo(), () -> pace(nowNanos), nowNanos);
        }
    }

    void answer(Inquire question, long nowNanos) {
        handles.tell(question.replyTo(), pace(nowNanos), nowNanos);
    }

    void answer(ReplicaCommand.GetActor question) {
        question.replyTo()
                .tell(ActorRefResolver.get(site.system())
                        .toSerializationFormat(inbox.life().programsActor()));
    }

    /** To be called after each event, and before each answer. */
    void follow(long nowNanos) {
        follow(pace(nowNanos), nowNanos);
    }

    private void follow(ReplicaPace pace, long nowNanos) {
        handles.publish(pace, nowNanos);
        if (!pace.state().takesMessages() || inbox.hasSurplus()) {
            giveBack(false);
        }
        inbox.takeSetAside(pace.state() == ServingState.STUCK).forEach(requests::setAside);
    }

    /** Returns the messages that the actor has not begun to their handles. */
    void giveBack(boolean isEnding) {
        for (Delivery cut : inbox.withdraw()) {
            ActiveRequest request = requireNonNull(cut.request);
            door.giveBack(request.execute(), cut.taken(), isEnding);
            if (cut.taken() == 0) {
                requests.withdraw(request);
            }
        }
    }

    void drain() {
        inbox.drain();
    }

    /** Ends the messages of a request that have not finished. */
    void abort(Delivery delivery, Throwable why) {
        inbox.abort(delivery, why);
    }

    /** In place of {@link #follow}, before the answer for a request. Empty if that has failed, or the handler is no actor. */
    Optional<RunReceipt> ended(ActiveRequest request, boolean hasFailed, long nowNanos) {
        Execute execute = request.execute();
        Delivery delivery = request.delivery();
        ReplicaPace pace = pace(nowNanos);
        if (hasFailed || delivery == null || !tellsPace()) {
            follow(pace, nowNanos);
            return Optional.empty();
        }
        handles.wasTold(execute.replyTo(), pace, nowNanos);
        follow(pace, nowNanos);
        List<RunReceipt.FailedMessage> failures = delivery.failures().isEmpty()
                ? List.of()
                : delivery.failures().entrySet().stream()
                        .map(each -> answers.describe(execute, each.getKey(), each.getValue()))
                        .toList();
        long heldNanos = nowNanos - request.begunNanos() + request.waits().queuedNanos();
        return Optional.of(new RunReceipt(pace, heldNanos, delivery.taken(), failures));
    }

    /** Does what has become due, and returns why the replica must be replaced; empty if it need not be. */
    String review(Consumer<ReplicaNews> host, long nowNanos) {
        inbox.review(nowNanos);
        Optional<Sickness> sickness = inbox.read(state -> state.sickness(nowNanos))
                .or(() -> gate.lacksHeap() ? Optional.of(WITHOUT_HEAP) : Optional.empty());
        if (!sickness.equals(told)) {
            told = sickness;
            host.accept(new ReplicaNews.Condition(site.replica(), sickness));
        }
        if (hasHadBroadcast && !hangsInTurn(pace(nowNanos))) {
            return "";
        }
        long hangingNanos = inbox.read(state -> state.hangingNanos(nowNanos));
        // A call may take as long as its caller waits.
        return sickness.filter(_ -> site.abandoned().isBeyondLimit(hangingNanos))
                .filter(it -> it.state() == ServingState.SUSPECT || !requests.isAnyCallAwaited())
                .map(it -> it.why() + " for longer than abandoned-request-timeout")
                .orElse("");
    }

    private static boolean hangsInTurn(ReplicaPace pace) {
        return pace.state() == ServingState.STUCK && !pace.stuckInStash();
    }

    boolean isStuck() {
        return told.filter(it -> it.state() == ServingState.STUCK).isPresent();
    }

    boolean needsReview(long nowNanos) {
        return told.isPresent() || gate.lacksHeap() || !inbox.read(state -> state.isAtRest(nowNanos));
    }

    /** Whether the actor may still answer a message, also one that no longer counts. */
    boolean mayReply(long nowNanos) {
        return inbox.read(state -> state.mayReply(nowNanos));
    }
}
