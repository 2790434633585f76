package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which waiting messages of a handle get a copy on another node, and when that is dropped. The copy's <i>holder</i> delivers it if
 * the cluster removes this node. {@code CopySender} describes the exchange. Thread-safe, by the lock of the handle.
 *
 * <p>The holder cannot ask a dead node what its actors have begun. So a message that must not run twice begins only after the holder has
 * confirmed that its copy is dropped. Slow messages are dropped when an actor is free for them. Of quick ones, those of the next few round
 * trips are dropped ahead, or the actors would mostly wait. With {@code idempotent}, a copy stays until its message has ended.
 */
public final class SpareCopies {

    /** A backlog of this age gets a {@code CopySender}. */
    public static final long BACKLOG_NANOS = 400_000_000;

    /** A message of this age gets its copy, which leaves time until it has waited for a second. */
    private static final long AGE_NANOS = 600_000_000;

    /** One trip's messages begin while the next drop is confirmed, and the third is for jitter. */
    private static final int TRIPS_AHEAD = 3;

    /** Bounds the messages without a copy, however slowly the holder answers. */
    private static final long MOST_AHEAD_NANOS = 300_000_000;

    private static final int TRIPS_IN_MEAN = 4;
    private static final long RATE_NANOS = 1_000_000_000;
    private static final int LONGEST_PIECE = 512;

    /** At a time, since the handle waits while a backlog of asks is searched for one-way messages. */
    private static final int MOST_LOOKS = 8_192;

    /** Their numbers fit any frame, even if no two are consecutive. */
    private static final int MOST_SCATTERED = 1_000;

    private final OngoingRequests ongoing;
    private final MessageBacklog backlog;
    private final Runnable wakeSender;

    /** The waiting messages that have not been looked at, in order. */
    private Deque<RoutedMessage> unseen = new ArrayDeque<>(0);

    private long lastSeenNumber;
    private final Deque<RoutedMessage> endedWithCopy = new ArrayDeque<>(0);

    /** Those whose drop is not confirmed yet. */
    private List<RoutedMessage> dropping = List.of();

    private long droppingSinceNanos;
    private long tripNanos;
    private boolean isSenderAwake;
    private int copies;
    private long ends;
    private long endsSinceNanos;

    SpareCopies(OngoingRequests ongoing, MessageBacklog backlog, Runnable wakeSender, long now) {
        this.ongoing = ongoing;
        this.backlog = backlog;
        this.wakeSender = wakeSender;
        this.endsSinceNanos = now;
    }

    /** Needs the lock, as does the next. */
    void hasEnded(RoutedMessage message) {
        ends++;
        if (message.hasSpareCopy()) {
            endedWithCopy.add(message);
        }
    }

    /** To be called after each event. */
    void review(long now) {
        if (!isSenderAwake
                && copies > 0
                && dropping.isEmpty()
                && next(0, now).stream().anyMatch(RoutedMessage::awaitsDrop)) {
            isSenderAwake = true;
            wakeSender.run();
        }
    }

    /** The messages that could begin now, and so many after them. Those before a broadcast may have to be forced on actors without room. */
    private List<RoutedMessage> next(int further, long now) {
        RunningReplicas running = ongoing.replicas();
        int slots = running.limits().maxOngoingRequests();
        int forced = backlog.lastBroadcast() > 0 && backlog.needsHold() ? 1 : 0;
        List<RoutedMessage> next = new ArrayList<>();
        int free = 0;
        for (ReplicaLoad actor : running.withTried().toList()) {
            int room = actor.hasRoom(slots, now) ? Math.max(0, actor.limit(slots) - actor.reserved()) : 0;
            free += room;
            if (backlog.order.firstKeptAt(actor) != null) {
                backlog.order
                        .keptAt(actor)
                        .limit(Math.max(room, backlog.lastBroadcast() > 0 ? 1 : 0) + further)
                        .forEach(it -> next.add(it.call().run().first()));
            }
        }
        int places = Math.max(forced, running.limits().mostBusyActors() > 0 ? Math.min(1, free) : free);
        next.addAll(backlog.firstOfMessages(places + further));
        return next;
    }

    /** Whether the holder may have any copy. */
    public boolean areAny() {
        synchronized (ongoing) {
            return copies > 0;
        }
    }

    /** Whether no message waits or has a copy. */
    public boolean isNeedless() {
        synchronized (ongoing) {
            return copies == 0 && !ongoing.hasUnsent();
        }
    }

    /**
     * The oldest messages that are due for a copy and may travel together; empty if there are none. They stay until they are {@link #copied}
     * or {@link #passedOver}.
     *
     * @param isWanted whether a message needs a copy
     */
    public List<RoutedMessage> due(Predicate<RoutedMessage> isWanted, long now) {
        synchronized (ongoing) {
            if (unseen.isEmpty() && lastSeenNumber < backlog.lastNumber()) {
                unseen = new ArrayDeque<>(backlog.messagesAfter(lastSeenNumber).stream()
                        .sorted(Comparator.comparingLong(it -> it.number))
                        .toList());
                lastSeenNumber = backlog.lastNumber();
            }
            List<RoutedMessage> due = new ArrayList<>();
            int looks = 0;
            while (looks < MOST_LOOKS
                    && due.size() < LONGEST_PIECE
                    && !unseen.isEmpty()
                    && now - unseen.getFirst().arrivedNanos >= AGE_NANOS) {
                RoutedMessage next = unseen.getFirst();
                if (!due.isEmpty() && !next.isLike(due.getFirst())) {
                    break;
                }
                unseen.removeFirst();
                looks += waits(next) ? 1 : 0;
                // A message in a cycle of calls cannot wait for a drop.
                if (waits(next) && next.chain().spareSlots() == 0 && isWanted.test(next)) {
                    due.add(next);
                }
            }
            due.reversed().forEach(unseen::addFirst);
            return due;
        }
    }

    private static boolean waits(RoutedMessage message) {
        return !message.wasSent() && !message.hasEnded();
    }

    /** For so many of the {@link #due} messages. Returns false, and changes nothing, if one of them has left the backlog meanwhile. */
    public boolean copied(int messages) {
        synchronized (ongoing) {
            if (!unseen.stream().limit(messages).allMatch(SpareCopies::waits)) {
                return false;
            }
            for (int i = 0; i < messages; i++) {
                unseen.removeFirst()
                        .gotSpareCopy(ongoing.replicas().limits().routing().idempotent());
            }
            copies += messages;
            return true;
        }
    }

    /** The first of the {@link #due} messages cannot be sent. */
    public void passedOver() {
        synchronized (ongoing) {
            unseen.removeFirst();
        }
    }

    /**
     * The numbers of the copies to drop now, as pairs of a first and a last one; empty if there are none, or while a drop is not confirmed.
     */
    public List<Long> toDrop(long now) {
        synchronized (ongoing) {
            isSenderAwake = false;
            if (!dropping.isEmpty() || copies == 0) {
                return List.of();
            }
            List<RoutedMessage> chosen = new ArrayList<>();
            List<Long> ranges = new ArrayList<>();
            for (RoutedMessage next : next(ahead(now), now)) {
                if (next.awaitsDrop() && ranges.size() < 2 * MOST_SCATTERED) {
                    choose(next, chosen, ranges);
                }
            }
            while (!endedWithCopy.isEmpty() && ranges.size() < 2 * MOST_SCATTERED) {
                RoutedMessage ended = endedWithCopy.remove();
                if (ended.hasSpareCopy()) {
                    choose(ended, chosen, ranges);
                }
            }
            dropping = chosen;
            droppingSinceNanos = now;
            return ranges;
        }
    }

    private static void choose(RoutedMessage message, List<RoutedMessage> chosen, List<Long> ranges) {
        chosen.add(message);
        if (!ranges.isEmpty() && ranges.getLast() + 1 == message.number) {
            ranges.set(ranges.size() - 1, message.number);
        } else {
            ranges.addAll(List.of(message.number, message.number));
        }
    }

    /** The messages that end within a few round trips. */
    private int ahead(long now) {
        long elapsed = Math.max(1, now - endsSinceNanos);
        long messages = ends * Math.min(MOST_AHEAD_NANOS, TRIPS_AHEAD * tripNanos) / elapsed;
        if (elapsed > RATE_NANOS) {
            ends = ends * (RATE_NANOS / 2) / elapsed;
            endsSinceNanos = now - RATE_NANOS / 2;
        }
        return (int) messages;
    }

    /** The holder has confirmed the latest drop. The handle needs an event afterwards, as after the next. */
    public void dropped(long now) {
        synchronized (ongoing) {
            tripNanos += (Math.min(MOST_AHEAD_NANOS, now - droppingSinceNanos) - tripNanos) / TRIPS_IN_MEAN;
            dropping.forEach(RoutedMessage::lostSpareCopy);
            copies -= dropping.size();
            dropping = List.of();
        }
    }

    /** The holder may have delivered its copies, so the messages that must not run twice become dead letters here. */
    public void giveUpMessages(long now) {
        synchronized (ongoing) {
            String why = "the node that has its copy does not answer, and may have delivered that";
            backlog.failWaiting(RoutedMessage::awaitsDrop, new NotRunning(ongoing.deployment, why), now);
        }
    }

    /** Its sender has stopped, so the holder will deliver nothing. Needs the lock. */
    void end() {
        backlog.messages().forEach(RoutedMessage::lostSpareCopy);
        ongoing.messagesWithAttempts().forEach(RoutedMessage::lostSpareCopy);
    }
}
