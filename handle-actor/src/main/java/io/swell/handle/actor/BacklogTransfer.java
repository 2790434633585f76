package io.swell.handle.actor;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.routing.HeldBacklog;
import io.swell.handle.size.RequestSize;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.TransferMessage;
import io.swell.shared.protocol.payload.PackedRun;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.trace.CallContext;
import io.swell.shared.transport.PayloadChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives the backlog of a stopping handle, and all its later messages, to a {@code BacklogTaker} on another node. There they still count as
 * load and can go to new replicas, which they could not from a mailbox.
 *
 * <h2>Design notes</h2>
 *
 * <pre>
 * BacklogTransfer                         BacklogTakers, on a node that stays
 *        │ ── TakeOver ─────────────────────────► │ spawns
 *        │ ◄──────────────────── TakeOverAnswer ─ │    │
 *        │                                        BacklogTaker ──► a handle there ──► replicas
 *        │ ── Execute 1, 2, 3, ... ──────────────────► │
 *        │ ◄───────── PiecesTaken(lastId, endedId) ─── │ for each piece, and four times a second
 * </pre>
 *
 * <p><b>Search.</b> The handle holds its backlog, and {@link TakerSearch#find} asks one node after the other. A node that stops declines.
 * If none accepts, the backlog is released, and goes into the replicas' mailboxes.
 *
 * <p><b>Pieces.</b> The first piece waits a moment for the messages that are on their way to replicas, since it must not overtake one that
 * comes back. A piece is a run of messages, numbered from 1 for each taker. The taker passes pieces on in that order, keeps those that come
 * early, and ignores those that it has had. So a piece may be sent twice, and its messages run once.
 *
 * <p><b>Flow control.</b> A {@link TakerLink} limits the number and the bytes of unconfirmed pieces. The rest stays in the backlog, where it
 * counts as this node's load. A receipt's {@code lastId} confirms all pieces up to that one: from then on they are the taker's load, and this
 * node forgets them. If receipts confirm nothing new, all open pieces are sent again.
 *
 * <p><b>Replies</b> go straight to their recipients. If one of those lives here, the node's stop waits until a receipt's {@code endedId} has
 * reached that piece.
 *
 * <p><b>A taker's node stops too.</b> Its handle passes its backlog on in the same way. Once that node is no longer {@code Up}, it gets no new
 * pieces. When its messages have ended or moved, the search begins again. Both nodes prefer the same successor, whose takers share one
 * queue, so the order holds.
 *
 * <p><b>A taker falls silent.</b> Its node may be dead or paused, or only the connection back to this one may hang. It gets no new pieces
 * either, and is given up after a while, or at once if it has no message left. Its unconfirmed pieces then become dead letters: it may have
 * them, so sending them elsewhere could run them twice. Later messages go to the next taker.
 *
 * <p><b>The end.</b> No message ends the exchange. The taker watches the handle, and stays until its messages have ended. What is still here
 * when the handle stops becomes dead letters.
 */
final class BacklogTransfer {

    record Searched(Optional<ActorRef<ReplicaCommand>> taker) implements RouterHandle.Command {}

    /** @param search which has found its taker, counted from 0 */
    record Confirmed(int search, long lastId, long endedId) implements RouterHandle.Command {}

    private record Piece(Call messages, Execute request, int bytes) {}

    private record Taker(ActorRef<ReplicaCommand> ref, TakerLink<Piece> link) {}

    /** By then, replicas have begun or given back what was sent before, which the taker's messages must not overtake. */
    private static final long SETTLING_NANOS = 700_000_000;

    private final ActorContext<HandleCommand> context;
    private final ActorSystem<?> system;
    private final DeploymentId deployment;
    private final long timeoutNanos;
    private final HeldBacklog backlog;
    private final long beganNanos;
    private final Set<Address> formerTakers = new HashSet<>();

    /** Null during a search, and after one that has failed. */
    private @Nullable Taker taker;

    private boolean hasNoTaker;

    /** Pieces that former takers were sent. The handle knows a piece by its number among those for all takers. */
    private long formerPieces;

    /** The latest piece to which a reply may come here. */
    private long lastWithReplyId;

    BacklogTransfer(ActorContext<HandleCommand> context, RouterTraits traits, HeldBacklog backlog, long now) {
        this.context = context;
        this.system = context.getSystem();
        this.deployment = traits.deployment();
        this.timeoutNanos = traits.timeoutNanos();
        this.backlog = backlog;
        this.beganNanos = now;
        search();
    }

    /** A receipt does not name its taker, so each search has an address of its own for them. */
    private void search() {
        int search = formerTakers.size();
        ActorRef<HandleCommand> self = context.getSelf();
        ActorRef<TransferMessage.PiecesTaken> receipts = context.spawnAnonymous(Behaviors.receiveMessage(taken -> {
            self.tell(new Confirmed(search, taken.lastId(), taken.endedId()));
            return Behaviors.same();
        }));
        context.pipeToSelf(
                TakerSearch.find(
                        system,
                        formerTakers,
                        TakerSearch.YOUNGEST,
                        replyTo ->
                                new TransferMessage.TakeOver(deployment, timeoutNanos, false, self, receipts, replyTo)),
                (found, failure) -> new Searched(failure == null ? found : Optional.empty()));
    }

    void onSearched(Searched result, long now) {
        taker = result.taker().map(ref -> new Taker(ref, new TakerLink<>(now))).orElse(null);
        if (taker == null) {
            hasNoTaker = true;
            backlog.release(now);
        } else {
            HandleLog.transfers(
                    deployment, backlog.size(), taker.ref().path().address().hostPort());
        }
    }

    void onConfirmed(Confirmed taken, long now) {
        if (taker != null && taken.search() == formerTakers.size()) {
            taker.link()
                    .confirmed(taken.lastId(), taken.endedId(), now)
                    .forEach(piece -> backlog.moved(piece.messages(), now));
        }
    }

    boolean isUnderWay() {
        return !hasNoTaker
                && (backlog.size() > 0
                        || backlog.hasMoreBehindKeys()
                        || (taker != null && taker.link().hasOpen()));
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
        return taker != null && taker.link().awaitsEndOf(pieceId - formerPieces, now);
    }

    /** To be called often while it {@link #isUnderWay}. */
    void advance(long now) {
        Taker to = taker;
        if (to == null || !isUnderWay() || backlog.hasSpareCopies() || awaitsEarlierMessages(to, now)) {
            return;
        }
        Address node = to.ref().path().address();
        if (!TakerSearch.isUp(system, node)) {
            to.link().leaves();
        }
        if (to.link().isSpent(now)) {
            dropTaker(now);
            search();
            return;
        }
        to.link().repeat(now).forEach(piece -> send(piece, to));
        while (backlog.size() > 0 && to.link().takesMore(now)) {
            sendNext(to, now);
        }
    }

    private boolean awaitsEarlierMessages(Taker to, long now) {
        return formerPieces + to.link().lastId() == 0
                && !backlog.isAllThatIsOpen()
                && now - beganNanos < SETTLING_NANOS;
    }

    /** The handle has stopped. */
    void giveUp(long now) {
        dropTaker(now);
        backlog.loseRest(unconfirmed(), now);
    }

    private void dropTaker(long now) {
        Taker former = taker;
        if (former != null) {
            taker = null;
            formerTakers.add(former.ref().path().address());
            formerPieces += former.link().lastId();
            former.link().unconfirmed().forEach(piece -> backlog.lost(piece.messages(), unconfirmed(), now));
        }
    }

    private NotRunning unconfirmed() {
        return new NotRunning(
                deployment, "this process is leaving, and no other has confirmed that it has the message");
    }

    private void sendNext(Taker to, long now) {
        List<RoutedMessage> offered = backlog.front(now);
        CallContext ofCall = offered.get(0).ownContext();
        PackedRun.Front front;
        int bytes;
        try {
            front = PayloadFormat.get(system).pack(new OutgoingRun(offered), false);
            bytes = front.payload().encodedSize() + ofCall.bytes();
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
        Execute request = new OutgoingRun(messages.run().messages())
                .piece(to.link().lastId() + 1, front.payload(), false, system, now);
        if (messages.run().messages().stream().anyMatch(BacklogTransfer::mayGetReplyHere)) {
            lastWithReplyId = formerPieces + request.requestId();
        }
        Piece piece = new Piece(messages, request, bytes);
        to.link().sent(piece, bytes, now);
        send(piece, to);
    }

    private static boolean mayGetReplyHere(RoutedMessage message) {
        return RequestSize.hasLocalActor(message.sender()) || RequestSize.hasLocalActor(message.content());
    }

    private void send(Piece piece, Taker to) {
        PayloadChannel.get(system).send(piece.bytes(), piece::request, to.ref());
    }
}
