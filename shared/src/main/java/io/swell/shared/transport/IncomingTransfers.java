package io.swell.shared.transport;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.LargeMessage;
import io.swell.shared.protocol.LargeMessage.Declined;
import io.swell.shared.protocol.LargeMessage.Fetch;
import io.swell.shared.protocol.LargeMessage.Offer;
import io.swell.shared.protocol.LargeMessage.Piece;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Fetches the payloads that other processes offer, in the order of the offers and only as many at a time as its share of the heap holds.
 * It asks again for pieces that a broken connection has lost. Each sender has its own limit of transfers, and a silent one gives its
 * memory to the others. Used by one actor.
 */
final class IncomingTransfers {

    static final Duration TICK = Duration.ofSeconds(1);

    /** After so many, each side takes the other for gone. */
    static final int MOST_SILENT_TICKS = 60;

    /** After so many, a sender gives way to others, or is given up if the cluster has removed it. Its first repeats have failed then. */
    static final int SUSPECT_TICKS = 3;

    /** What is repeated into a silent connection arrives once that works again, so later repeats are this many ticks apart. */
    private static final int TICKS_BETWEEN_REPEATS = 3;

    /** Bytes that are asked for at a time; two such requests are under way. That fills 1 Gbit/s at a round trip of 8 ms. */
    private static final int STEP = 1 << 20;

    /** For each sender. Limits the pieces that its other messages wait behind. */
    private static final int MOST_ACTIVE = 4;

    private static final class Arriving {
        private final Offer offer;
        private final long size;

        /** Empty while it waits for its turn. */
        private List<byte[]> arrays = List.of();

        private int received;
        private int asked;
        private int silentTicks;

        Arriving(Offer offer) {
            this.offer = offer;
            this.size =
                    offer.sizes().stream().mapToLong(Integer::toUnsignedLong).sum();
        }
    }

    private final long longest;
    private final long memory;
    private final ActorRef<LargeMessage> self;
    private final BiConsumer<LargeMessage, ActorRef<LargeMessage>> send;
    private final Map<Long, Arriving> waiting = new LinkedHashMap<>();
    private final Map<Long, Arriving> active = new LinkedHashMap<>();

    /**
     * Both limits are in bytes.
     *
     * @param longest payload
     * @param memory for all incomplete payloads; a single one may exceed it
     */
    IncomingTransfers(
            long longest,
            long memory,
            ActorRef<LargeMessage> self,
            BiConsumer<LargeMessage, ActorRef<LargeMessage>> send) {
        this.longest = longest;
        this.memory = memory;
        this.self = self;
        this.send = send;
    }

    static boolean isRepeatDue(int silentTicks) {
        return silentTicks > 0 && (silentTicks < TICKS_BETWEEN_REPEATS || silentTicks % TICKS_BETWEEN_REPEATS == 0);
    }

    boolean isEmpty() {
        return active.isEmpty() && waiting.isEmpty();
    }

    void onOffer(Offer offer) {
        Arriving payload = new Arriving(offer);
        if (payload.size > longest) {
            decline(payload, "the " + longest + " of the receiver's swell.values.max-size");
        } else if (!active.containsKey(offer.id())) {
            waiting.putIfAbsent(offer.id(), payload);
            beginNext();
        }
    }

    void onPiece(Piece piece) {
        Arriving payload = active.get(piece.id());
        if (payload == null || piece.offset() != payload.received) {
            return; // a repeated piece, or one after a gap
        }
        int at = piece.offset();
        for (byte[] array : payload.arrays) {
            if (at >= 0 && piece.bytes().length <= array.length - at) {
                System.arraycopy(piece.bytes(), 0, array, at, piece.bytes().length);
                payload.received += piece.bytes().length;
                payload.silentTicks = 0;
                askForMore(payload);
                return;
            }
            at -= array.length;
        }
    }

    /** Ends a transfer, and returns its arrays if they are complete. */
    Optional<List<byte[]>> end(long id) {
        waiting.remove(id);
        Arriving payload = active.remove(id);
        beginNext();
        return Optional.ofNullable(payload).filter(it -> it.received == it.size).map(it -> it.arrays);
    }

    /** @param isGone whether the cluster has removed the process at an address */
    void tick(Predicate<Address> isGone) {
        active.values().stream()
                .collect(Collectors.toMap(it -> it.offer.sender(), it -> it.silentTicks, Math::min))
                .forEach((sender, silent) -> {
                    if (isGivenUp(silent, sender, isGone)) {
                        removeAll(active, sender);
                        removeAll(waiting, sender);
                    } else if (silent >= SUSPECT_TICKS) {
                        giveWay(sender);
                    }
                });
        waiting.values().forEach(payload -> fetch(payload, 0, 0));
        for (Arriving payload : active.values()) {
            if (isRepeatDue(payload.silentTicks++)) {
                payload.asked = payload.received;
                askForMore(payload);
            }
        }
        beginNext();
    }

    /** Whether the other side of a transfer is taken for dead. One that has just joined may be no member yet, but is not silent. */
    static boolean isGivenUp(int silentTicks, ActorRef<?> other, Predicate<Address> isGone) {
        return silentTicks >= MOST_SILENT_TICKS
                || (silentTicks >= SUSPECT_TICKS && isGone.test(other.path().address()));
    }

    /** If another sender waits for memory, frees that of this one, and puts all its offers last. */
    private void giveWay(ActorRef<LargeMessage> sender) {
        if (waiting.values().stream().allMatch(it -> it.offer.sender().equals(sender) || hasMostActive(it))) {
            return;
        }
        List<Arriving> all = new ArrayList<>(removeAll(active, sender));
        all.addAll(removeAll(waiting, sender));
        for (Arriving payload : all) {
            if (payload.received == payload.size) { // its sender may have let go of it
                active.put(payload.offer.id(), payload);
            } else {
                payload.arrays = List.of();
                payload.received = 0;
                payload.asked = 0;
                waiting.put(payload.offer.id(), payload);
            }
        }
    }

    private static List<Arriving> removeAll(Map<Long, Arriving> transfers, ActorRef<LargeMessage> sender) {
        List<Arriving> its = transfers.values().stream()
                .filter(it -> it.offer.sender().equals(sender))
                .toList();
        its.forEach(it -> transfers.remove(it.offer.id()));
        return its;
    }

    private boolean hasMostActive(Arriving next) {
        return active.values().stream()
                        .filter(it -> it.offer.sender().equals(next.offer.sender()))
                        .count()
                >= MOST_ACTIVE;
    }

    private void beginNext() {
        for (Arriving next : List.copyOf(waiting.values())) {
            if (hasMostActive(next)) {
                continue;
            }
            // A complete one waits only for its envelope. If that stays away, it must not keep others out.
            long taken = active.values().stream()
                    .filter(it -> it.received < it.size || it.silentTicks <= SUSPECT_TICKS)
                    .mapToLong(it -> it.size)
                    .sum();
            if (taken > 0 && taken + next.size > memory) {
                return;
            }
            waiting.remove(next.offer.id());
            try {
                next.arrays = next.offer.sizes().stream().map(byte[]::new).toList();
            } catch (OutOfMemoryError _) {
                decline(next, "the receiver's heap has free");
                continue;
            }
            active.put(next.offer.id(), next);
            askForMore(next);
        }
    }

    private void askForMore(Arriving payload) {
        if (payload.received == payload.size) {
            fetch(payload, payload.received, payload.received);
        }
        while (payload.asked < payload.size && payload.asked - payload.received <= STEP) {
            int from = payload.asked;
            payload.asked = (int) Math.min(payload.size, (long) from + STEP);
            fetch(payload, from, payload.asked);
        }
    }

    private void fetch(Arriving payload, int from, int to) {
        send.accept(new Fetch(payload.offer.id(), from, to, self), payload.offer.sender());
    }

    private void decline(Arriving payload, String limit) {
        send.accept(
                new Declined(payload.offer.id(), "takes " + payload.size + " bytes, more than " + limit),
                payload.offer.sender());
    }
}
