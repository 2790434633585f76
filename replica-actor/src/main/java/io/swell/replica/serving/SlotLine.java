package io.swell.replica.serving;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The queue of processes that wait for a slot of a full replica. A free slot is offered to the process whose request
 * has waited longest, and reserved until that request arrives. Otherwise the process that has just received an answer
 * would always take the slot again. So requests are served in about the order of their arrival, across processes.
 * A request of a higher {@linkplain io.swell.shared.trace.CallChain#rank rank} comes before all of a lower one.
 *
 * <p>A queued process sends no requests until it is offered a slot, except one of a higher rank. With requests of a single process the queue is
 * empty and costs nothing.
 *
 * <p>One thread only; times are {@link System#nanoTime()}.
 */
final class SlotLine {

    /** Longest queue; further processes are refused and try again later. */
    static final int MOST_PROCESSES = 1_000;

    /** How long a slot is reserved: much longer than a request needs to arrive. */
    static final Duration HOLD = Duration.ofMillis(250);

    /** An offer for a handle: a slot is reserved for its process. */
    record Offer(ActorRef<HandleCommand> handle, boolean othersWait) {}

    /** Ordered as served: by rank, then by age. */
    private record Place(ActorRef<HandleCommand> handle, int rank, long sinceNanos) implements Comparable<Place> {

        @Override
        public int compareTo(Place other) {
            return rank != other.rank ? Integer.compare(other.rank, rank) : Long.signum(sinceNanos - other.sinceNanos);
        }

        /** A smaller difference is not worth a message, or a slot that stays free meanwhile. */
        boolean isMuchOlderThan(int otherRank, long otherSinceNanos) {
            return rank == otherRank && otherSinceNanos - sinceNanos > HOLD.toNanos();
        }
    }

    private record Held(Address process, Place place, boolean othersWait, long untilNanos) {}

    private final Map<Address, Place> line = new HashMap<>();
    /** Reserved slots in order of time. */
    private final List<Held> held = new ArrayList<>();

    /**
     * Whether the request may begin: its process was offered a slot, or one is free. If not, its process is queued,
     * unless the queue is full.
     */
    boolean admits(Execute execute, int freeSlots, long nowNanos) {
        if (freeSlots > 0 && isIdle()) {
            return true;
        }
        Address process = process(execute.replyTo());
        long since = nowNanos - execute.waitedMicros() * 1_000;
        Held offer = take(process);
        int rank = execute.chain().rank();
        boolean admitted = offer == null
                ? freeSlots > held.size() && !awaitsOlder(process, rank, since)
                : freeSlots > 0 && !overtakes(rank, since);
        if (!admitted) {
            join(process, execute, since);
        } else if (offer != null && (offer.othersWait() || !line.isEmpty()) && execute.nextWaitedMicros() > 0) {
            join(process, execute, nowNanos - execute.nextWaitedMicros() * 1_000);
        }
        return admitted;
    }

    /** Uses the reserved slot. This request may be another one than that for which the slot was offered. */
    private boolean overtakes(int rank, long sinceNanos) {
        return line.values().stream().anyMatch(place -> place.rank() > rank || place.isMuchOlderThan(rank, sinceNanos));
    }

    /**
     * A process that was offered a slot is out of the queue until its request arrives and tells the age of its next one. Much
     * younger requests wait for that. Otherwise a near process with few callers would keep most slots for good.
     */
    private boolean awaitsOlder(Address process, int rank, long sinceNanos) {
        return held.stream()
                .anyMatch(offer ->
                        !offer.process().equals(process) && offer.place().isMuchOlderThan(rank, sinceNanos));
    }

    /** A request has ended. If its process has another one and other processes wait too, it is queued. */
    void ended(Execute execute, long begunNanos) {
        if (line.isEmpty()) {
            return;
        }
        Address process = process(execute.replyTo());
        boolean isAlone = line.size() == 1 && line.containsKey(process);
        if (isAlone) {
            line.clear();
        } else if (execute.nextWaitedMicros() > 0) {
            join(process, execute, begunNanos - execute.nextWaitedMicros() * 1_000);
        }
    }

    /** Whether the process must not send requests until it is offered a slot. */
    boolean stands(Execute execute) {
        return !line.isEmpty() && line.containsKey(process(execute.replyTo()));
    }

    /** The process has no request for the slot it was offered. */
    void decline(ActorRef<HandleCommand> handle) {
        take(process(handle));
    }

    /** Reserves every free slot for which a process waits. */
    List<Offer> offers(int freeSlots, long nowNanos) {
        held.removeIf(offer -> offer.untilNanos() - nowNanos <= 0);
        if (line.isEmpty() || freeSlots <= held.size()) {
            return List.of();
        }
        List<Offer> offers = new ArrayList<>();
        while (!line.isEmpty() && freeSlots > held.size()) {
            Map.Entry<Address, Place> first = Collections.min(line.entrySet(), Map.Entry.comparingByValue());
            Place place = first.getValue();
            if (awaitsOlder(first.getKey(), place.rank(), place.sinceNanos())) {
                break;
            }
            line.remove(first.getKey());
            boolean staysQueued = !line.isEmpty();
            held.add(new Held(first.getKey(), place, staysQueued, nowNanos + HOLD.toNanos()));
            offers.add(new Offer(place.handle(), staysQueued));
        }
        return offers;
    }

    /** Whether {@link #offers} is due again after {@link #HOLD} though nothing happens. */
    boolean holdsSlots() {
        return !held.isEmpty();
    }

    /** Whether no process waits for a slot. */
    boolean isIdle() {
        return line.isEmpty() && held.isEmpty();
    }

    /** A process has one place, that of its oldest request of the highest rank. */
    private void join(Address process, Execute execute, long sinceNanos) {
        Place before = line.get(process);
        Place place = new Place(execute.replyTo(), execute.chain().rank(), sinceNanos);
        if (before == null ? line.size() < MOST_PROCESSES : place.compareTo(before) <= 0) {
            line.put(process, place);
        }
    }

    private @Nullable Held take(Address process) {
        for (Iterator<Held> offers = held.iterator(); offers.hasNext(); ) {
            Held offer = offers.next();
            if (offer.process().equals(process)) {
                offers.remove();
                return offer;
            }
        }
        return null;
    }

    private static Address process(ActorRef<HandleCommand> handle) {
        return handle.path().address();
    }
}
