package io.swell.handle.routing;

import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.MessageOrder;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.transport.Passage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds the messages and answers that a broken connection has lost. Akka does not report them, and a router's message has no deadline that
 * would reveal its loss.
 *
 * <p>A replica takes messages in order, so a question about the newest one covers all before it. One about the oldest finds a lost answer.
 * After a loss, the replica is asked about all. No question is asked while its message may still be on its way.
 *
 * <p>A replica does not answer a question about a message that it still has. So a long job looks like a connection back to this process that
 * hangs, and only a round trip tells them apart.
 */
final class Inquiries {

    /** Between two rounds, and the age from which a message is asked about. */
    static final long ROUND_NANOS = 200_000_000;

    /** About older messages, which are long jobs, a replica is asked only once a second. */
    private static final long YOUNG_NANOS = 2_000_000_000L;

    private static final int ROUNDS_IN_SECOND = 5;

    /** So often it is asked about all messages, since any of their answers may be lost. */
    private static final int ROUNDS_FOR_ALL = 25;

    /** A connection that has confirmed nothing in so many rounds is broken or full. */
    private static final int ROUNDS_OF_LINK_FAULT = 3;

    /** The controller works out shorter waits from the length of the queue. */
    private static final long REPORTED_WAIT_NANOS = 5_000_000_000L;

    private final OngoingRequests ongoing;
    private final MessageOrder order;
    private final ReplicaSender sender;
    private final Set<ReplicaLoad> withLosses = new HashSet<>();
    private Map<ReplicaId, Passage> roundTrips = new HashMap<>();
    private long latestNanos;
    private long rounds;
    private boolean hasLinkFault;

    Inquiries(OngoingRequests ongoing, MessageOrder order, ReplicaSender sender) {
        this.ongoing = ongoing;
        this.order = order;
        this.sender = sender;
    }

    OptionalLong nextDue() {
        return ongoing.unanswered() > 0 ? OptionalLong.of(latestNanos + ROUND_NANOS) : OptionalLong.empty();
    }

    /** The replica has answered a question: the message or its answer was lost. */
    void foundLost(Attempt attempt) {
        withLosses.add(attempt.replica());
        hasLinkFault = true;
    }

    void makeIfDue(long nowNanos) {
        if (rounds > 0 && nowNanos - latestNanos < ROUND_NANOS) {
            return;
        }
        latestNanos = nowNanos;
        rounds++;
        order.open().forEach(atReplica -> askAbout(arrivedOrLost(atReplica, nowNanos), nowNanos));
        withLosses.clear();
        if (rounds % ROUNDS_IN_SECOND == 0) {
            tryConnections(nowNanos);
            report(ongoing.longestWaitNanos(nowNanos));
        }
    }

    private List<Attempt> arrivedOrLost(Collection<Attempt> atReplica, long nowNanos) {
        List<Attempt> passed = new ArrayList<>(0);
        for (Attempt attempt : atReplica) {
            if (nowNanos - attempt.sentNanos() < ROUND_NANOS) {
                break;
            }
            int looks = attempt.lookUnderWay();
            if (looks > 0) {
                hasLinkFault |= looks >= ROUNDS_OF_LINK_FAULT;
                break;
            }
            passed.add(attempt);
        }
        return passed;
    }

    private void askAbout(List<Attempt> atReplica, long nowNanos) {
        if (atReplica.isEmpty()) {
            return;
        }
        Attempt newest = atReplica.getLast();
        if (rounds % ROUNDS_FOR_ALL == 0 || withLosses.contains(newest.replica())) {
            atReplica.forEach(this::ask);
        } else if (rounds % ROUNDS_IN_SECOND == 0
                || !newest.wasAsked()
                || nowNanos - newest.sentNanos() < YOUNG_NANOS) {
            ask(atReplica.getFirst());
            if (atReplica.size() > 1) {
                ask(newest);
            }
        }
    }

    private void ask(Attempt attempt) {
        attempt.asked();
        sender.inquire(attempt);
    }

    /** Each round trip has a second, and counts only while its replica has messages. Those that begin together share one for each process. */
    private void tryConnections(long nowNanos) {
        Map<ReplicaId, Passage> earlier = roundTrips;
        roundTrips = new HashMap<>();
        for (Collection<Attempt> atReplica : order.open()) {
            Attempt oldest = atReplica.iterator().next();
            ReplicaId replica = oldest.replica().replica();
            Passage begun = earlier.get(replica);
            if (begun != null && !begun.isOver()) {
                hasLinkFault = true;
                roundTrips.put(replica, begun);
            } else if (nowNanos - oldest.sentNanos() >= ROUND_NANOS) {
                sender.roundTrip(replica).ifPresent(next -> roundTrips.put(replica, next));
            }
        }
        roundTrips.values().forEach(Passage::isOver); // the first look sends it
    }

    private void report(long waitNanos) {
        if (hasLinkFault || waitNanos >= REPORTED_WAIT_NANOS) {
            ongoing.listener.heldUp(hasLinkFault, waitNanos);
        }
        hasLinkFault = false;
    }
}
