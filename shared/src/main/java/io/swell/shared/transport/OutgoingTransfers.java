package io.swell.shared.transport;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.LargeMessage;
import io.swell.shared.protocol.LargeMessage.Fetch;
import io.swell.shared.protocol.LargeMessage.Offer;
import io.swell.shared.protocol.LargeMessage.Piece;
import io.swell.shared.protocol.LargeMessage.Withdrawn;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the payloads that other processes fetch in pieces. A message is created only after its last piece, so it can be withdrawn until
 * then, and has the time that then remains. Thread-safe.
 */
final class OutgoingTransfers {

    /**
     * What the sender does when a transfer ends. Unless it is withdrawn, exactly one of them runs.
     *
     * @param fetched gets the id
     * @param declined gets the reason
     * @param lost if the receiver does not answer
     */
    record Ending(LongConsumer fetched, Consumer<String> declined, Runnable lost) {}

    private static final class Held {
        private final List<byte[]> arrays;
        private final int size;
        private final ActorRef<LargeMessage> receiver;
        private final Ending ending;
        private final AtomicInteger silentTicks = new AtomicInteger();

        /** Repeats the offer, which may be lost; null once the receiver has answered. */
        private volatile @Nullable Runnable offer;

        Held(List<byte[]> arrays, ActorRef<LargeMessage> receiver, Ending ending) {
            this.receiver = receiver;
            this.arrays = arrays;
            this.size = arrays.stream().mapToInt(it -> it.length).sum();
            this.ending = ending;
        }
    }

    private final ToIntFunction<ActorRef<LargeMessage>> longestPiece;
    private final BiConsumer<LargeMessage, ActorRef<LargeMessage>> send;
    private final Map<Long, Held> held = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    /** @param longestPiece for a receiver, in bytes */
    OutgoingTransfers(
            ToIntFunction<ActorRef<LargeMessage>> longestPiece, BiConsumer<LargeMessage, ActorRef<LargeMessage>> send) {
        this.longestPiece = longestPiece;
        this.send = send;
    }

    /** Of all that is held. */
    long bytes() {
        return bytes.get();
    }

    /** Begins a transfer, and returns its id. */
    long offer(List<byte[]> arrays, ActorRef<LargeMessage> self, ActorRef<LargeMessage> receiver, Ending ending) {
        long id = UUID.randomUUID().getLeastSignificantBits();
        Held payload = new Held(arrays, receiver, ending);
        Offer offer = new Offer(id, arrays.stream().map(it -> it.length).toList(), self);
        payload.offer = () -> send.accept(offer, receiver);
        bytes.addAndGet(payload.size);
        held.put(id, payload);
        send.accept(offer, receiver);
        return id;
    }

    /** Empty if the transfer has ended. */
    Optional<Ending> remove(long id) {
        Held payload = held.remove(id);
        if (payload == null) {
            return Optional.empty();
        }
        bytes.addAndGet(-payload.size);
        return Optional.of(payload.ending);
    }

    void onFetch(Fetch fetch) {
        Held payload = held.get(fetch.id());
        if (payload == null) {
            send.accept(new Withdrawn(fetch.id()), fetch.receiver());
        } else if (fetch.from() == payload.size) {
            remove(fetch.id()).ifPresent(it -> it.fetched.accept(fetch.id()));
        } else {
            payload.silentTicks.set(0);
            payload.offer = null;
            sendPieces(payload, fetch);
        }
    }

    /** No piece spans two arrays. */
    private void sendPieces(Held payload, Fetch fetch) {
        int pieceBytes = longestPiece.applyAsInt(fetch.receiver());
        int start = 0;
        for (byte[] array : payload.arrays) {
            int end = Math.min(array.length, fetch.to() - start);
            for (int at = Math.max(0, fetch.from() - start); at < end; at += pieceBytes) {
                send.accept(
                        new Piece(
                                fetch.id(), start + at, Arrays.copyOfRange(array, at, Math.min(end, at + pieceBytes))),
                        fetch.receiver());
            }
            start += array.length;
        }
    }

    /** @param isGone whether the cluster has removed the process at an address */
    void tick(Predicate<Address> isGone) {
        held.forEach((id, payload) -> {
            int silent = payload.silentTicks.getAndIncrement();
            Runnable offer = payload.offer;
            if (IncomingTransfers.isGivenUp(silent, payload.receiver, isGone)) {
                remove(id).ifPresent(it -> it.lost.run());
            } else if (offer != null && IncomingTransfers.isRepeatDue(silent)) {
                offer.run();
            }
        });
    }
}
