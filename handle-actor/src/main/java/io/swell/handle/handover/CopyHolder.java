package io.swell.handle.handover;

import akka.actor.AbstractActorWithTimers;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.actor.HandleLog;
import io.swell.handle.actor.TakerSearch;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.TransferMessage;
import io.swell.shared.protocol.WireMessage;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Keeps the spare copies of one handle on another node, and gives them to a handle here once the cluster has removed that node. {@code
 * CopySender} describes the exchange. It is a classic actor, since only those learn why a watched actor has ended.
 */
final class CopyHolder extends AbstractActorWithTimers {

    private enum Due {
        LOOK
    }

    /** @param arrivedNanos when its first message has reached its handle, by this node's clock */
    private record Piece(Execute request, long arrivedNanos) {}

    private static final Duration LOOK_INTERVAL = Duration.ofMillis(250);

    /** The copies of all holders of a JVM may take this part of its heap. Further pieces are taken when there is room again. */
    private static final int HEAP_DIVISOR = 8;

    private static final AtomicLong BYTES_OF_ALL = new AtomicLong();

    /** The objects around the bytes of a piece, and the boxed number and key of each message. */
    private static final int BYTES_PER_PIECE = 512;

    private static final int BYTES_PER_MESSAGE = 64;

    private final TransferMessage.TakeOver request;
    private final TakenMessages source;
    private final BooleanSupplier isLeaving;
    private final KeptCopies<Piece> copies = new KeptCopies<>();

    /** Pieces that have overtaken others, or have found no room. The sender limits their number. */
    private final Map<Long, Piece> early = new HashMap<>();

    private final Queue<RoutedMessage> delivered = new ArrayDeque<>(0);
    private long lastId;
    private long lastDropId;
    private long countedBytes;

    private CopyHolder(TransferMessage.TakeOver request, TakenMessages source, BooleanSupplier isLeaving) {
        this.request = request;
        this.source = source;
        this.isLeaving = isLeaving;
    }

    static Props props(TransferMessage.TakeOver request, TakenMessages source, BooleanSupplier isLeaving) {
        return Props.create(CopyHolder.class, () -> new CopyHolder(request, source, isLeaving));
    }

    @Override
    public void preStart() {
        // Akka reports the end of that sender reliably, also if it has given this holder up while they were cut off.
        getContext().watch(Adapter.toClassic(request.receipts()));
        getTimers().startTimerWithFixedDelay(Due.LOOK, Due.LOOK, LOOK_INTERVAL);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Execute.class, piece -> onPieces(List.of(piece)))
                .match(PackedCalls.Arrived.class, frame -> onPieces(frame.messages()))
                .match(TransferMessage.DropCopies.class, this::onDrop)
                .match(TransferMessage.DismissHolder.class, _ -> getContext().stop(getSelf()))
                .match(Terminated.class, this::onSenderEnded)
                .matchEquals(Due.LOOK, _ -> stopIf(isLeaving.getAsBoolean()))
                .build();
    }

    private void onPieces(List<WireMessage> pieces) {
        for (WireMessage message : pieces) {
            if (message instanceof Execute piece && piece.requestId() > lastId) {
                early.putIfAbsent(
                        piece.requestId(),
                        new Piece(piece, System.nanoTime() - TimeUnit.MICROSECONDS.toNanos(piece.waitedMicros())));
            }
        }
        keepAndConfirm();
    }

    private void onDrop(TransferMessage.DropCopies drop) {
        if (drop.id() > lastDropId) {
            lastDropId = drop.id();
            for (int i = 0; i < drop.ranges().size(); i += 2) {
                copies.drop(drop.ranges().get(i), drop.ranges().get(i + 1));
            }
            countBytes();
        }
        keepAndConfirm();
    }

    private void keepAndConfirm() {
        while (early.containsKey(lastId + 1)
                && BYTES_OF_ALL.get() < Runtime.getRuntime().maxMemory() / HEAP_DIVISOR) {
            Piece next = Objects.requireNonNull(early.remove(++lastId));
            List<Long> numbers = next.request().routed().orElseThrow().numbers();
            copies.add(
                    next,
                    numbers,
                    BYTES_PER_PIECE
                            + (long) BYTES_PER_MESSAGE * numbers.size()
                            + next.request().request().encodedSize());
            countBytes();
        }
        request.receipts().tell(new TransferMessage.PiecesTaken(lastId, lastDropId));
    }

    private void countBytes() {
        BYTES_OF_ALL.addAndGet(copies.bytes() - countedBytes);
        countedBytes = copies.bytes();
    }

    /** A sender that has stopped leaves the messages to its handle. And a node that is removed itself takes all others for ended. */
    private void onSenderEnded(Terminated ended) throws NotSerializableException {
        if (ended.getAddressTerminated()
                && TakerSearch.isMember(Adapter.toTyped(getContext().getSystem()))) {
            for (KeptCopies.Kept<Piece> kept : copies.takeAll()) {
                List<RoutedMessage> all = source.messagesOf(kept.piece().request());
                List<RoutedMessage> left =
                        kept.left().stream().mapToObj(all::get).toList();
                source.group.adopt(left, System.nanoTime() - kept.piece().arrivedNanos());
                delivered.addAll(left);
            }
            countBytes();
        }
        if (!delivered.isEmpty()) {
            HandleLog.deliversCopies(
                    request.deployment(),
                    delivered.size(),
                    ended.getActor().path().address().hostPort());
        }
        // It stays while it has messages, so that their handle does.
        getContext()
                .become(receiveBuilder()
                        .matchEquals(Due.LOOK, _ -> {
                            while (!delivered.isEmpty() && delivered.element().hasEnded()) {
                                delivered.remove();
                            }
                            stopIf(delivered.isEmpty());
                        })
                        .matchAny(_ -> {})
                        .build());
    }

    private void stopIf(boolean isOver) {
        if (isOver) {
            getContext().stop(getSelf());
        }
    }

    @Override
    public void postStop() {
        BYTES_OF_ALL.addAndGet(-countedBytes);
    }
}
