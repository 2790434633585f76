package io.swell.shared.transport;

import akka.actor.ClassicActorSystemProvider;
import io.swell.shared.lasting.LastingNode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Keeps the large replies that have arrived before their {@link ReplyTicket}s. Their senders' limit bounds them. Thread-safe. */
final class ParkedReplies {

    /** What a reply that was sent ahead is read as: the reply, or else why it cannot be read. */
    record Parked(long ticket, @Nullable Object reply, String problem) {}

    private record Kept(Parked parked, AtomicInteger ticks) {}

    /** A ticket may wait behind a transfer until that is given up. After twice that time, it is lost. */
    private static final int MOST_TICKS = 2 * IncomingTransfers.MOST_SILENT_TICKS;

    private final Map<Long, Kept> kept = new ConcurrentHashMap<>();

    static ParkedReplies of(ClassicActorSystemProvider system) {
        return LastingNode.get(system).keep(ParkedReplies.class, ParkedReplies::new);
    }

    void park(Parked parked) {
        kept.put(parked.ticket(), new Kept(parked, new AtomicInteger()));
    }

    /** Null if the reply has not arrived. */
    @Nullable
    Parked take(long ticket) {
        Kept found = kept.remove(ticket);
        return found == null ? null : found.parked();
    }

    boolean isEmpty() {
        return kept.isEmpty();
    }

    void tick() {
        kept.values().removeIf(it -> it.ticks().incrementAndGet() > MOST_TICKS);
    }
}
