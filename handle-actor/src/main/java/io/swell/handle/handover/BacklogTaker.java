package io.swell.handle.handover;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.TransferMessage;
import io.swell.shared.protocol.WireMessage;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for the routers of one handle whose node stops. It gives their messages to a handle on this node, once and in order, and leaves
 * them encoded, since this JVM may lack their classes. {@code BacklogTransfer} describes the exchange.
 */
final class BacklogTaker {

    private enum Due implements ReplicaCommand.Local {
        RECEIPT
    }

    private record Taken(long id, List<RoutedMessage> messages) {}

    /** The stopping node may be waiting for the replies to its messages. */
    private static final Duration RECEIPT_INTERVAL = Duration.ofMillis(250);

    private final ActorRef<TransferMessage.PiecesTaken> receipts;
    private final TakenMessages source;

    /** Pieces that have overtaken a large or a lost one. The sender limits their number. */
    private final Map<Long, Execute> early = new HashMap<>();

    private final Deque<Taken> open = new ArrayDeque<>();
    private long lastId;
    private boolean hasSenderEnded;

    private BacklogTaker(ActorRef<TransferMessage.PiecesTaken> receipts, TakenMessages source) {
        this.receipts = receipts;
        this.source = source;
    }

    static Behavior<ReplicaCommand> create(TransferMessage.TakeOver request, TakenMessages source) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Due.RECEIPT, RECEIPT_INTERVAL);
            BacklogTaker taker = new BacklogTaker(request.receipts(), source);
            context.watch(request.handle());
            return Behaviors.receive(ReplicaCommand.class)
                    .onMessage(Execute.class, piece -> taker.onPieces(List.of(piece)))
                    .onMessage(PackedCalls.Arrived.class, frame -> taker.onPieces(frame.messages()))
                    .onMessageEquals(Due.RECEIPT, taker::confirm)
                    .onSignal(Terminated.class, ended -> taker.onSenderEnded())
                    .build();
        }));
    }

    /** It stays while it has messages, so that those of a further taker wait behind them. */
    private Behavior<ReplicaCommand> onSenderEnded() {
        hasSenderEnded = true;
        return confirm();
    }

    private Behavior<ReplicaCommand> onPieces(List<WireMessage> pieces) throws NotSerializableException {
        for (WireMessage message : pieces) {
            if (message instanceof Execute piece && piece.requestId() > lastId) {
                early.put(piece.requestId(), piece);
            }
        }
        for (Execute next = early.remove(lastId + 1); next != null; next = early.remove(lastId + 1)) {
            open.add(new Taken(++lastId, source.messagesOf(next)));
            source.group.adopt(open.getLast().messages(), TimeUnit.MICROSECONDS.toNanos(next.waitedMicros()));
        }
        return confirm();
    }

    private Behavior<ReplicaCommand> confirm() {
        while (!open.isEmpty() && open.element().messages().stream().allMatch(RoutedMessage::hasEnded)) {
            open.remove();
        }
        if (hasSenderEnded) {
            return open.isEmpty() ? Behaviors.stopped() : Behaviors.same();
        }
        receipts.tell(new TransferMessage.PiecesTaken(
                lastId, open.isEmpty() ? lastId : open.element().id() - 1));
        return Behaviors.same();
    }
}
