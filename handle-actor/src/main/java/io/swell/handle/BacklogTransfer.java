package io.swell.handle;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.handle.routing.Call;
import io.swell.handle.routing.HeldBacklog;
import io.swell.handle.routing.RoutedMessage;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.TransferMessage;
import io.swell.shared.protocol.payload.PackedRun;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.transport.PayloadChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives the backlog of a stopping handle, and all its later messages, to a {@link BacklogTaker} on another node. There they still count as
 * load and can go to new replicas, which they could not from a mailbox. Without a taker they stay.
 */
final class BacklogTransfer {

    record Searched(Optional<ActorRef<ReplicaCommand>> taker) implements RouterHandle.Command {}

    record Confirmed(long lastId, long endedId) implements RouterHandle.Command {}

    private record Piece(Call messages, Execute request, int bytes) {}

    /** By then, replicas have begun or given back what was sent before, which the taker's messages must not overtake. */
    private static final long SETTLING_NANOS = 700_000_000;

    private static final long REPEAT_NANOS = 2_000_000_000L;

    /** A taker that confirms nothing for so long is taken to be gone. */
    private static final long SILENCE_NANOS = 10_000_000_000L;

    private static final int MOST_OPEN_PIECES = 128;
    private static final int MOST_OPEN_BYTES = 1 << 20;

    private final ActorSystem<?> system;
    private final DeploymentId deployment;
    private final HeldBacklog backlog;
    private final long beganNanos;
    private final Deque<Piece> open = new ArrayDeque<>();
    private @Nullable ActorRef<ReplicaCommand> taker;
    private boolean hasNoTaker;
    private boolean isTakerGone;
    private long lastId;
    /** The latest piece to which a reply may come here, and up to which piece all have ended. */
    private long lastWithReplyId;

    private long endedId;
    private long heardNanos;
    private long openBytes;
    private long progressNanos;
    private long sentNanos;

    BacklogTransfer(ActorContext<HandleCommand> context, RouterGroup.Traits traits, HeldBacklog backlog, long now) {
        this.system = context.getSystem();
        this.deployment = traits.deployment();
        this.backlog = backlog;
        this.beganNanos = now;
        ActorRef<HandleCommand> self = context.getSelf();
        ActorRef<TransferMessage.PiecesTaken> receipts = context.messageAdapter(
                TransferMessage.PiecesTaken.class, taken -> new Confirmed(taken.lastId(), taken.endedId()));
        context.pipeToSelf(
                BacklogTakers.find(
                        system,
                        replyTo -> new TransferMessage.TakeOver(
                                deployment, traits.timeoutNanos(), self, receipts, replyTo)),
                (found, failure) -> new Searched(failure == null ? found : Optional.empty()));
    }

    void onSearched(Searched result, long now) {
        taker = result.taker().orElse(null);
        if (taker == null) {
            hasNoTaker = true;
            backlog.release(now);
        } else {
            HandleLog.transfers(
                    deployment, backlog.size(), taker.path().address().hostPort());
        }
    }

    void onConfirmed(Confirmed taken, long now) {
        heardNanos = now;
        endedId = Math.max(endedId, taken.endedId());
        while (!open.isEmpty() && open.element().request().requestId() <= taken.lastId()) {
            Piece piece = open.remove();
            openBytes -= piece.bytes();
            progressNanos = now;
            backlog.moved(piece.messages(), now);
        }
    }

    boolean isUnderWay() {
        return !hasNoTaker && (backlog.size() > 0 || !open.isEmpty());
    }

    boolean hasTaker() {
        return taker != null;
    }

    boolean hasFoundNoTaker() {
        return hasNoTaker;
    }

    long lastWithReplyId() {
        return lastWithReplyId;
    }

    /** Whether a message up to that piece may still be answered. */
    boolean awaitsEndOf(long pieceId, long now) {
        return endedId < pieceId && now - heardNanos < SILENCE_NANOS;
    }

    /** To be called often while it {@link #isUnderWay}. */
    void advance(long now) {
        ActorRef<ReplicaCommand> to = taker;
        if (to == null || (lastId == 0 && !backlog.isAllThatIsOpen() && now - beganNanos < SETTLING_NANOS)) {
            return;
        }
        if (open.isEmpty()) {
            progressNanos = now;
        }
        isTakerGone |= now - progressNanos > SILENCE_NANOS;
        if (isTakerGone) {
            giveUp(now);
            return;
        }
        if (now - progressNanos > REPEAT_NANOS && now - sentNanos > REPEAT_NANOS) {
            open.forEach(piece -> send(piece, to, now));
        }
        while (backlog.size() > 0 && open.size() < MOST_OPEN_PIECES && openBytes < MOST_OPEN_BYTES) {
            sendNext(to, now);
        }
    }

    /** The taker may have the open pieces and still deliver them, so no other way keeps the order. */
    void giveUp(long now) {
        NotRunning why = new NotRunning(
                deployment, "this process is leaving, and no other has confirmed that it has the message");
        while (!open.isEmpty()) {
            backlog.lost(open.remove().messages(), why, now);
        }
        backlog.loseRest(why, now);
    }

    private void sendNext(ActorRef<ReplicaCommand> to, long now) {
        List<RoutedMessage> offered = backlog.front(now);
        CallContext context = offered.get(0).ownContext();
        PackedRun.Front front;
        int bytes;
        try {
            front = PayloadFormat.get(system).pack(new OutgoingRun(offered), false);
            bytes = front.payload().encodedSize() + context.bytes();
        } catch (Throwable e) { // also from the message's own methods
            backlog.lost(
                    backlog.take(1, now),
                    new HandlerFailed(deployment, HandlerFailed.REQUEST_UNSENDABLE, ReplicaMessages.message(e)),
                    now);
            return;
        }
        Call messages = backlog.take(front.size(), now);
        Optional<String> tooLarge = PayloadChannel.get(system).whyTooLarge("request", bytes);
        if (tooLarge.isPresent()) {
            backlog.lost(messages, new HandlerFailed(deployment, HandlerFailed.REQUEST_TOO_LARGE, tooLarge.get()), now);
            return;
        }
        Execute request = new Execute(
                ++lastId,
                front.payload(),
                ReplicaMessages.NO_DEADLINE,
                system.ignoreRef(),
                messages.ageNanos(now) / 1_000,
                0,
                context,
                CallChain.NONE,
                Optional.of(new OutgoingRun(messages.run().messages())
                        .routed(0, offered.get(0).isBroadcast())));
        if (messages.run().messages().stream().anyMatch(BacklogTransfer::mayGetReplyHere)) {
            lastWithReplyId = lastId;
        }
        Piece piece = new Piece(messages, request, bytes);
        open.add(piece);
        openBytes += bytes;
        send(piece, to, now);
    }

    private static boolean mayGetReplyHere(RoutedMessage message) {
        return RequestSize.hasLocalActor(message.sender()) || RequestSize.hasLocalActor(message.content());
    }

    private void send(Piece piece, ActorRef<ReplicaCommand> to, long now) {
        sentNanos = now;
        PayloadChannel.get(system).send(piece.bytes(), piece::request, to);
    }
}
