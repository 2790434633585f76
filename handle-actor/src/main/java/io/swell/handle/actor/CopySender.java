package io.swell.handle.actor;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.routing.SpareCopies;
import io.swell.handle.size.RequestSize;
import io.swell.shared.probes.NodeProbes;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.TransferMessage;
import io.swell.shared.protocol.TransferMessage.DropCopies;
import io.swell.shared.protocol.TransferMessage.PiecesTaken;
import io.swell.shared.protocol.payload.PackedRun;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.transport.PayloadChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The child of a handle that keeps {@link SpareCopies} of its backlog at one {@code CopyHolder}. It encodes them without the handle's lock.
 * It stops with its holder, or once no message waits; a handle with a backlog then starts another.
 *
 * <pre>
 * CopySender                              CopyHolder, on another node
 *        │ ── Execute 1, 2, 3, ... ─────────────► │   pieces, as in a {@link BacklogTransfer}
 *        │ ── DropCopies ───────────────────────► │   one at a time
 *        │ ◄──────────────────────── PiecesTaken ─ │   for each of both
 *        │ ── DismissHolder ────────────────────► │   it stops
 * </pre>
 *
 * <p>A silent holder may be cut off, and would then deliver its copies if the cluster removed this node. So messages that must not run twice
 * wait for it, until it is known to be dead, or this node is on the side that survives. A node without that majority could wait for ever, so it
 * gives those messages up once the other side would have delivered them.
 */
final class CopySender {

    enum Signal implements DeadLetterSuppression {
        TICK,
        DROP,
        /** The handle's node stops, and passes the messages themselves on. */
        DISMISS
    }

    private record Searched(Optional<ActorRef<ReplicaCommand>> holder) implements DeadLetterSuppression {}

    private record Piece(Execute request, int bytes) {}

    private static final Duration TICK = Duration.ofMillis(100);

    /** Ticks until a search is repeated, and without a backlog until it stops. */
    private static final int PATIENCE = 20;

    /** A drop that is not confirmed is repeated after this time. */
    private static final long REPEAT_NANOS = 250_000_000;

    /** After so long a silence of the holder, Akka has found all members that are unreachable with it. */
    private static final long SILENCE_NANOS = 5_000_000_000L;

    /** Longer than a majority waits for a silent node by default. */
    private static final long LONGEST_SILENCE_NANOS = 120_000_000_000L;

    /** A drop waits behind the pieces that are on their way. */
    private static final int MOST_OPEN_PIECES = 4;

    /** After so many messages of a class in a row that cannot be sent, no more are tried. An exception is dear. */
    private static final int MOST_FAILURES = 100;

    private final ActorContext<Object> context;
    private final ActorSystem<?> system;
    private final ActorRef<HandleCommand> handle;
    private final RouterTraits traits;
    private final SpareCopies copies;

    private final HandleRegistry process;

    private final Map<Class<?>, Integer> failures = new HashMap<>();
    private final TakerLink<Piece> link = new TakerLink<>(System.nanoTime());

    private @Nullable ActorRef<ReplicaCommand> holder;
    private @Nullable DropCopies unconfirmed;
    private long dropSentNanos;
    private long lastDropId;

    /** Since when the holder owes an answer to a drop or a dismissal. */
    private OptionalLong awaitedSince = OptionalLong.empty();

    private NodeState holderState = NodeState.REACHABLE;
    private boolean isSearching;
    private int ticksUntilSearch;
    private int needlessTicks;
    private boolean isDismissed;

    private CopySender(
            ActorContext<Object> context,
            ActorRef<HandleCommand> handle,
            RouterTraits traits,
            SpareCopies copies,
            HandleRegistry process) {
        this.context = context;
        this.system = context.getSystem();
        this.handle = handle;
        this.traits = traits;
        this.copies = copies;
        this.process = process;
    }

    static Behavior<Object> create(
            ActorRef<HandleCommand> handle, RouterTraits traits, SpareCopies copies, HandleRegistry process) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Signal.TICK, TICK);
            CopySender sender = new CopySender(context, handle, traits, copies, process);
            return Behaviors.receive(
                    (_, message) -> sender.onMessage(message, System.nanoTime()),
                    (_, signal) -> signal instanceof Terminated ? sender.onHolderEnded() : Behaviors.same());
        }));
    }

    private Behavior<Object> onMessage(Object message, long now) {
        switch (message) {
            case Signal.TICK -> {
                ticksUntilSearch--;
                needlessTicks = copies.isNeedless() ? needlessTicks + 1 : 0;
                isDismissed |= needlessTicks > PATIENCE;
            }
            case Signal.DISMISS -> isDismissed = true;
            case Searched found -> {
                isSearching = false;
                ticksUntilSearch = PATIENCE;
                holder = found.holder().orElse(null);
                found.holder().ifPresent(context::watch);
                found.holder()
                        .ifPresent(_ -> NodeProbes.get(system)
                                .subscribe(context.getSelf().narrow()));
            }
            case NodeProbes.Changed change
            when holder != null && change.node().address().equals(holder.path().address()) -> {
                holderState = change.state();
            }
            case PiecesTaken receipt -> onReceipt(receipt, now);
            default -> {}
        }
        ActorRef<ReplicaCommand> to = holder;
        if (to == null) {
            return isDismissed && !isSearching ? Behaviors.stopped() : searchIfDue(now);
        }
        if (message == Signal.TICK && mayGiveUpHolder(now)) {
            return Behaviors.stopped();
        } else if (isDismissed) {
            awaitedSince = OptionalLong.of(awaitedSince.orElse(now));
            to.unsafeUpcast().tell(new TransferMessage.DismissHolder());
        } else {
            drop(to, now);
            link.repeat(now).forEach(piece -> send(piece, to));
            while (link.hasRoom(MOST_OPEN_PIECES) && copyNext(to, now)) {}
        }
        return Behaviors.same();
    }

    private boolean mayGiveUpHolder(long now) {
        long silentNanos = now - awaitedSince.orElse(now);
        if (silentNanos > LONGEST_SILENCE_NANOS) {
            copies.giveUpMessages(now);
            return true;
        }
        return holderState == NodeState.DEAD
                || (holderState == NodeState.UNREACHABLE && silentNanos > SILENCE_NANOS && process.isOnSurvivingSide());
    }

    private Behavior<Object> searchIfDue(long now) {
        if (!isSearching
                && ticksUntilSearch <= 0
                && !copies.due(this::isWanted, now).isEmpty()) {
            isSearching = true;
            ActorRef<PiecesTaken> self = context.getSelf().narrow();
            context.pipeToSelf(
                    TakerSearch.find(
                            system,
                            Set.of(),
                            TakerSearch.OLDEST,
                            replyTo -> new TransferMessage.TakeOver(
                                    traits.deployment(), traits.timeoutNanos(), true, handle, self, replyTo)),
                    (found, failure) -> new Searched(failure == null ? found : Optional.empty()));
        }
        return Behaviors.same();
    }

    /**
     * Whether a message should get a copy. One whose reply would go to this node gets none, since its reader is lost with the node. A classic
     * sender counts as such a reader only if it is an ask.
     */
    private boolean isWanted(RoutedMessage message) {
        return !(message.sender() instanceof akka.actor.ActorRef sender
                        && sender.path().parent().name().equals("temp"))
                && failures.getOrDefault(message.content().getClass(), 0) < MOST_FAILURES
                && !RequestSize.hasLocalActor(message.content());
    }

    private void onReceipt(PiecesTaken receipt, long now) {
        var _ = link.confirmed(receipt.lastId(), 0, now);
        if (unconfirmed != null && receipt.endedId() == unconfirmed.id()) {
            unconfirmed = null;
            awaitedSince = OptionalLong.empty();
            copies.dropped(now);
            handle.tell(RouterHandle.Signal.LOOK);
        }
    }

    private void drop(ActorRef<ReplicaCommand> to, long now) {
        List<Long> ranges = copies.toDrop(now);
        if (!ranges.isEmpty()) {
            unconfirmed = new DropCopies(++lastDropId, ranges);
            awaitedSince = OptionalLong.of(now);
        }
        if (unconfirmed != null && (!ranges.isEmpty() || now - dropSentNanos > REPEAT_NANOS)) {
            dropSentNanos = now;
            to.unsafeUpcast().tell(unconfirmed);
        }
    }

    /** Returns whether more may be due. */
    private boolean copyNext(ActorRef<ReplicaCommand> to, long now) {
        List<RoutedMessage> due = copies.due(this::isWanted, now);
        if (due.isEmpty()) {
            return false;
        }
        Class<?> type = due.getFirst().content().getClass();
        PackedRun.Front front = encode(due);
        if (front == null) {
            failures.merge(type, 1, Integer::sum);
            copies.passedOver();
        } else if (copies.copied(front.size())) {
            failures.remove(type);
            Execute request = new OutgoingRun(due.subList(0, front.size()))
                    .piece(link.lastId() + 1, front.payload(), true, system, now);
            Piece piece = new Piece(request, bytesOf(front, due));
            link.sent(piece, piece.bytes(), now);
            send(piece, to);
        }
        return true;
    }

    /** Null if the first cannot be sent, or would stay on this node since its copy would differ. */
    private PackedRun.@Nullable Front encode(List<RoutedMessage> messages) {
        try {
            PayloadFormat format = PayloadFormat.get(system);
            PackedRun.Front front = process.mayRun(traits.deployment())
                    ? format.packDeclared(new OutgoingRun(messages))
                    : format.pack(new OutgoingRun(messages), false);
            return PayloadChannel.get(system)
                            .whyTooLarge("request", bytesOf(front, messages))
                            .isEmpty()
                    ? front
                    : null;
        } catch (Throwable _) { // also from the message's own methods
            return null;
        }
    }

    /** With the numbers and keys. */
    private static int bytesOf(PackedRun.Front front, List<RoutedMessage> messages) {
        return front.payload().encodedSize() + messages.getFirst().ownContext().bytes() + 2 * Long.BYTES * front.size();
    }

    private void send(Piece piece, ActorRef<ReplicaCommand> to) {
        PayloadChannel.get(system).send(piece.bytes(), piece::request, to);
    }

    /** A node that is removed itself takes all others for ended, while the holder delivers its copies. */
    private Behavior<Object> onHolderEnded() {
        return TakerSearch.isMember(system) ? Behaviors.stopped() : Behaviors.ignore();
    }
}
