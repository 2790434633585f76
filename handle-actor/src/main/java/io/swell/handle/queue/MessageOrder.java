package io.swell.handle.queue;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.ReplicaPause;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.RequestOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages of each router in order at each replica, although replicas refuse some. A handle numbers the messages of all its
 * routers in one sequence, and a run counts as one message here.
 *
 * <ol>
 *   <li>A message goes only to a replica that has not had a later one, unless no later one of its routers has been sent at all.
 *   <li>It names the open message before it at that replica, which awaits that one, and refuses both or neither for their order (go-back-N, as in TCP).
 *   <li>A replica that has refused a message is its <i>keeper</i>: it gets no later one until that message has been sent again. So one
 *       replica always remains for it, even if all others have moved on.
 * </ol>
 *
 * <p>Waiting for each acknowledgement would be simpler, but would allow one message per round trip, and a paused node would stop them all.
 */
public final class MessageOrder {

    /** What a replica without a window gets before it could have refused any. Each that it refuses may have to wait for this replica alone. */
    private static final int FIRST_BURST = 4;

    private static final int LONGEST_BURST = 1 << 20;

    /** The messages for one replica. */
    public static final class Track {
        final ReplicaLoad replica;

        /** Each with the highest number among it and the open ones before it. */
        final NavigableMap<Attempt, Long> open = new TreeMap<>(Comparator.comparingLong(Attempt::id));

        final NavigableSet<Attempt> kept = new TreeSet<>(Comparator.comparingLong(MessageOrder::numberOf));

        /** The number of the latest message that has ended there. */
        long ended;

        /** Open attempts with ids in this range follow a refused one, and will be refused too. */
        long refusedId;

        long doomedId;

        /** A run whose tail was given back. The replica has taken it, and refuses a message that names it. */
        @Nullable
        Attempt cut;

        /** How many messages may be under way that the replica has had no time to refuse, and how many are. */
        int burst = FIRST_BURST;

        int recent;
        long sentNanos;

        Track(ReplicaLoad replica) {
            this.replica = replica;
        }

        /** Whether the replica has no message open, and keeps none. */
        public boolean isEmpty() {
            return open.isEmpty() && kept.isEmpty();
        }

        /** Its actor has taken a message that has no attempt. */
        public void took(RoutedMessage message) {
            ended = Math.max(ended, message.number);
            message.sent();
        }

        boolean awaitsRefusals() {
            Attempt doomed = open.isEmpty() ? null : open.lastKey();
            return doomed != null && doomed.id() > refusedId && doomed.id() <= doomedId;
        }

        /** The latest message that it has or may have taken. */
        long latest() {
            for (var entry = open.lastEntry(); entry != null; entry = open.lowerEntry(entry.getKey())) {
                if (entry.getKey().id() <= refusedId || entry.getKey().id() > doomedId) {
                    return Math.max(ended, entry.getValue());
                }
            }
            return ended;
        }

        boolean hasHadLaterThan(Call message) {
            return latest() > message.number() && message.run().isOvertaken();
        }

        void refusesAfter(Attempt attempt) {
            refusedId = awaitsRefusals() ? Math.min(refusedId, attempt.id()) : attempt.id();
            doomedId = open.lastKey().id();
        }

        void close(Attempt attempt) {
            open.remove(attempt);
            cut = cut == attempt ? null : cut;
        }

        boolean hasSettled(long nowNanos) {
            return nowNanos - sentNanos >= ReplicaPause.SHORTEST_NANOS;
        }
    }

    private final Map<ReplicaId, Track> tracks = new HashMap<>();
    private final Map<Call, Track> keepers = new HashMap<>();
    private final NavigableSet<Attempt> homeless = new TreeSet<>(Comparator.comparingLong(MessageOrder::numberOf));
    private int staying;

    private static long numberOf(Attempt attempt) {
        return attempt.call().number();
    }

    /** Whether the replica may get the message now, in the course of ordinary routing. */
    public boolean allows(Call message, ReplicaLoad replica, long nowNanos) {
        Track track = tracks.get(replica.replica());
        return track == null
                ? message.mayGoTo(replica)
                : (isNextAt(message, replica)
                        && (replica.window().isKnown() || track.open.isEmpty()) // it may refuse all but the first
                        && (replica.window().size() > 0 || track.recent < track.burst || track.hasSettled(nowNanos)));
    }

    /** Whether the message would arrive in order if it were sent now. */
    public boolean isNextAt(Call message, ReplicaLoad replica) {
        if (!message.mayGoTo(replica)) {
            return false;
        }
        Track track = tracks.get(replica.replica());
        return track == null
                || (!track.awaitsRefusals()
                        && (keepers.get(message) == track || !track.hasHadLaterThan(message))
                        && (track.kept.isEmpty() || numberOf(track.kept.first()) >= message.number()));
    }

    /** For each replica that has open messages, those in the order in which they were sent. */
    public List<Collection<Attempt>> open() {
        return tracks.values().stream()
                .filter(track -> !track.open.isEmpty())
                .<Collection<Attempt>>map(track -> track.open.keySet())
                .toList();
    }

    /** The replica that remains for a message that was refused; null for other messages. */
    public @Nullable ReplicaLoad keeperOf(Call message) {
        Track keeper = keepers.isEmpty() ? null : keepers.get(message);
        return keeper == null ? null : keeper.replica;
    }

    /** The waiting messages whose keepers take no requests, each keeper's in order. */
    public List<Attempt> stranded() {
        if (keepers.isEmpty()) {
            return List.of();
        }
        List<Attempt> stranded = new ArrayList<>();
        for (Track track : tracks.values()) {
            if (!track.replica.isUsable() || !track.replica.isListed() || track.replica.lacksHeap()) {
                stranded.addAll(track.kept);
            }
        }
        return stranded;
    }

    /** The waiting messages that have keepers, or are homeless. */
    public List<Attempt> waitingAgain() {
        return Stream.concat(homeless.stream(), tracks.values().stream().flatMap(track -> track.kept.stream()))
                .toList();
    }

    /** Those with keepers that follow this number. */
    public Stream<Attempt> keptAfter(long number) {
        return tracks.values().stream()
                .flatMap(track -> track.kept.descendingSet().stream().takeWhile(it -> numberOf(it) > number));
    }

    /** The waiting messages that the replica keeps, in order. */
    public Stream<Attempt> keptAt(ReplicaLoad replica) {
        return Stream.ofNullable(tracks.get(replica.replica())).flatMap(track -> track.kept.stream());
    }

    /** The oldest waiting message that the replica keeps; null for none. */
    public @Nullable Attempt firstKeptAt(ReplicaLoad replica) {
        Track track = tracks.get(replica.replica());
        return track == null || track.kept.isEmpty() ? null : track.kept.first();
    }

    /** Makes the replica the keeper of a waiting message, unless it has had a later one. Returns whether it did. */
    public boolean keepAt(Attempt waiting, ReplicaLoad replica) {
        Track track = trackOf(replica);
        if (!waiting.call().mayGoTo(replica) || track.hasHadLaterThan(waiting.call())) {
            return false;
        }
        release(waiting);
        keep(waiting, track);
        return true;
    }

    /** The same even if it has had a later one. */
    public void keepOutOfOrder(Attempt waiting, ReplicaLoad replica) {
        release(waiting);
        keep(waiting, trackOf(replica));
    }

    public boolean hasHadLater(ReplicaLoad replica, Call message) {
        Track track = tracks.get(replica.replica());
        return track != null && track.hasHadLaterThan(message);
    }

    /** Makes a local replica the keeper of a waiting message, which goes to no other process from now on. Without one, it is homeless. */
    public void keepHere(Attempt waiting, @Nullable ReplicaLoad replica, RequestOutcome.Failure why) {
        release(waiting);
        waiting.call().stayBecause(why);
        if (replica == null) {
            homeless.add(waiting);
            countIfStaying(waiting.call(), 1);
        } else {
            keep(waiting, trackOf(replica));
        }
    }

    /** The {@code StayingMessages} without a keeper, in order. A view. */
    public Collection<Attempt> homeless() {
        return homeless;
    }

    /** Of the staying messages that are next at their keepers; 0 for none. */
    public long longestStayNanos(long nowNanos) {
        return tracks.values().stream()
                .filter(track -> !track.kept.isEmpty())
                .map(track -> track.kept.first().call())
                .filter(message -> message.whyItStays() != null)
                .mapToLong(message -> message.ageNanos(nowNanos))
                .max()
                .orElse(0);
    }

    /** The number of {@code StayingMessages} that wait. */
    public int staying() {
        return staying;
    }

    /** Those of them from this number on, the newest first. */
    public List<Attempt> stayingFrom(long number) {
        return Stream.concat(Stream.of(homeless), tracks.values().stream().map(track -> track.kept))
                .flatMap(kept -> kept.descendingSet().stream().takeWhile(it -> numberOf(it) >= number))
                .filter(it -> it.call().whyItStays() != null)
                .sorted(Comparator.comparingLong(MessageOrder::numberOf).reversed())
                .toList();
    }

    /** The attempt has a slot. Returns the id of the open one before it at its replica; 0 for none. */
    long sent(Attempt attempt, long nowNanos) {
        release(attempt);
        Track track = trackOf(attempt.replica());
        if (track.hasSettled(nowNanos)) {
            track.burst = track.recent < track.burst ? track.burst : Math.min(LONGEST_BURST, 2 * track.burst);
            track.recent = 0;
        }
        track.recent++;
        track.sentNanos = nowNanos;
        long after = track.open.isEmpty() || track.open.lastKey() == track.cut
                ? 0
                : track.open.lastKey().id();
        track.open.put(attempt, Math.max(track.latest(), numberOf(attempt)));
        attempt.call().run().sent();
        return after;
    }

    /** The replica has not taken the attempt, which is about to wait again. */
    void refused(Attempt attempt) {
        Track track = trackOf(attempt.replica());
        track.refusesAfter(attempt);
        track.close(attempt);
        track.burst = 1;
        track.recent = 0;
        keep(attempt, track);
    }

    /** The tail of a run waits by itself: its replica has given it back, or the run was too long for the next one. */
    void split(Attempt front, Attempt tail) {
        Track track = keepers.get(front.call());
        if (front.hasReplica()) {
            track = trackOf(front.replica());
            track.refusesAfter(front);
            track.cut = front;
        }
        keep(tail, Objects.requireNonNull(track));
    }

    /** The attempt ends, in any stage. */
    void ended(Attempt attempt) {
        release(attempt);
        if (attempt.hasReplica()) {
            Track track = trackOf(attempt.replica());
            track.close(attempt);
            if (!attempt.neverBegan()) {
                track.ended = Math.max(track.ended, numberOf(attempt));
            }
            track.burst = track.recent < track.burst ? track.burst : Math.min(LONGEST_BURST, track.burst + 1);
            track.recent = Math.max(0, track.recent - 1);
        }
    }

    /** Forgets the replicas that {@code isGone} names, as far as they have no messages. */
    public void forget(Predicate<ReplicaId> isGone) {
        tracks.values()
                .removeIf(
                        track -> track.open.isEmpty() && track.kept.isEmpty() && isGone.test(track.replica.replica()));
    }

    private void keep(Attempt waiting, Track track) {
        track.kept.add(waiting);
        keepers.put(waiting.call(), track);
        countIfStaying(waiting.call(), 1);
    }

    private void release(Attempt attempt) {
        Track keeper = keepers.isEmpty() ? null : keepers.remove(attempt.call());
        if (keeper != null) {
            keeper.kept.remove(attempt);
            countIfStaying(attempt.call(), -1);
        } else if (!homeless.isEmpty() && attempt.call().whyItStays() != null && homeless.remove(attempt)) {
            countIfStaying(attempt.call(), -1);
        }
    }

    private void countIfStaying(Call message, int more) {
        if (message.whyItStays() != null) {
            staying += more;
            message.run().first().source.staying += more;
        }
    }

    /** It lasts until the replica is forgotten. */
    public Track trackOf(ReplicaLoad replica) {
        return tracks.computeIfAbsent(replica.replica(), id -> new Track(replica));
    }
}
