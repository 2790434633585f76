package io.swell.handle;

import io.swell.handle.directory.Routes;
import io.swell.handle.routing.OngoingRequests;
import io.swell.handle.routing.PendingRequest;
import io.swell.handle.routing.PowerOfTwoChoices;
import io.swell.handle.routing.ReplicaLoad;
import io.swell.handle.routing.RunningReplicas;
import io.swell.handle.routing.WaitingLine;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/** Sends a handle's requests while it is first in the queue and a replica has a free slot. */
final class RequestDispatcher {

    private final OngoingRequests ongoing;
    private final ReplicaMessages replicaMessages;
    private final RandomGenerator random;
    private final WaitingLine.Waiter turn;
    private Routes routes = Routes.NOT_KNOWN_YET;
    private OptionalLong pauseEndNanos = OptionalLong.empty();

    /**
     * A dispatcher without routes.
     *
     * @param turn wakes the handle when {@link #dispatch} may send more
     */
    RequestDispatcher(
            OngoingRequests ongoing, ReplicaMessages replicaMessages, RandomGenerator random, WaitingLine.Waiter turn) {
        this.ongoing = ongoing;
        this.replicaMessages = replicaMessages;
        this.random = random;
        this.turn = turn;
    }

    RunningReplicas replicas() {
        return routes.replicas();
    }

    void use(Routes newer) {
        routes = newer;
        ongoing.use(newer.replicas());
    }

    /**
     * Sends a new request if no other one waits, here or in another handle of the process, and a replica has a free
     * slot.
     */
    boolean sendAtOnce(PendingRequest request, long now) {
        Optional<ReplicaLoad> free = ongoing.hasWaiting() ? Optional.empty() : chooseInTurn(request, now);
        free.ifPresent(replica -> {
            ongoing.assign(request, replica, now);
            send(request, now);
        });
        return free.isPresent();
    }

    /** Ends overdue requests, then sends waiting ones. */
    void dispatch(long now) {
        expire(now);
        pauseEndNanos = OptionalLong.empty();
        RunningReplicas replicas = routes.replicas();
        WaitingLine line = replicas.line();
        while (ongoing.hasWaiting() && !replicas.isEmpty()) {
            PendingRequest next = ongoing.next(now);
            if (next == null) {
                break;
            }
            Optional<ReplicaLoad> free = chooseInTurn(next, now);
            if (free.isPresent()) {
                long sloWait = replicas.limits().sloWait().map(Nanos::of).orElse(Nanos.LONGEST);
                ongoing.assignWaiting(next, free.get(), sloWait, now);
                send(next, now);
                line.passOn(turn, ongoing.highestRank());
            } else if (line.isTurnOf(turn) && ongoing.postpone(next, now)) {
                line.passOn(turn, ongoing.highestRank());
            } else if (!line.join(turn, ongoing.highestRank())) {
                // it was in the queue while it checked: slots released from here on wake the first handle
                pauseEndNanos = line.isTurnOf(turn) ? replicas.nextTry(next, now) : OptionalLong.empty();
                return;
            }
        }
        line.leave(turn);
    }

    /** A slot was released here: wakes the first handle of the queue, then tries to send requests. */
    void onSlotFreed(long now) {
        replicas().line().slotFreed(turn);
        dispatch(now);
    }

    /** A replica reserved a slot for this process: the first handle of the queue uses it, or it is returned. */
    void onSlotOffered(SlotOffered offer, long now) {
        WaitingLine line = replicas().line();
        Optional<ReplicaLoad> replica = replicas().find(offer.replica());
        if (replica.isPresent() && (ongoing.hasWaiting() || line.hasOthers(turn))) {
            replica.get().offered(offer.othersWait());
            onSlotFreed(now);
        } else {
            replica.ifPresent(ReplicaLoad::leaveLine);
            routes.find(offer.replica()).ifPresent(replicaMessages::declineSlot);
        }
    }

    /** The caller gave up. */
    void cancel(PendingRequest request, long now) {
        ongoing.cancel(request, now);
        onSlotFreed(now); // it may have had a slot, or been the last waiting request
    }

    /** Leaves the queue when the handle ends. */
    void leave() {
        replicas().line().leave(turn);
        replicas().line().slotFreed(turn);
    }

    /** When {@link #dispatch} is due though nothing wakes the handle; empty for never. */
    OptionalLong nextDue() {
        OptionalLong due = ongoing.nextDue();
        if (due.isPresent() && pauseEndNanos.isPresent()) {
            boolean pauseEndsFirst = pauseEndNanos.getAsLong() - due.getAsLong() < 0;
            return pauseEndsFirst ? pauseEndNanos : due;
        }
        return due;
    }

    private Optional<ReplicaLoad> chooseInTurn(PendingRequest request, long now) {
        RunningReplicas replicas = routes.replicas();
        return replicas.line().isTurnOf(turn)
                ? PowerOfTwoChoices.choose(replicas, request, now, random)
                : Optional.empty();
    }

    private void expire(long now) {
        String whyWaiting = replicas().isEmpty() ? replicas().detail() : "";
        for (PendingRequest request : ongoing.expire(now, whyWaiting)) {
            if (request.isRunning()) {
                hedge(request, now);
            } else {
                abandon(request, now);
            }
        }
    }

    /** A hedge takes only a slot that no other request waits for. */
    private void hedge(PendingRequest request, long now) {
        Optional<ReplicaLoad> free = ongoing.hasWaiting() ? Optional.empty() : chooseInTurn(request, now);
        free.ifPresent(replica -> {
            PendingRequest hedge = ongoing.hedge(request, replica, now);
            if (hedge != null) {
                send(hedge, now);
            } else {
                replica.release();
                replicas().line().slotFreed(turn);
            }
        });
    }

    /**
     * Tells the replica. If that gets no more requests, its slots do not matter, and it may never answer because its code
     * blocks: then the request no longer counts.
     */
    private void abandon(PendingRequest request, long now) {
        if (request.hasEnded()) {
            replicas().line().slotFreed(turn);
            return;
        }
        ReplicaLoad load = request.replica();
        routes.find(load.replica()).ifPresent(replica -> replicaMessages.abandon(request, replica));
        if (!load.isListed()) {
            ongoing.unknown(request.id(), now);
        }
    }

    private void send(PendingRequest request, long now) {
        var replica = routes.find(request.replica().replica()).orElseThrow();
        long nextWaitedNanos = nextWaitedNanos(request, now);
        if (nextWaitedNanos == 0) {
            request.replica().leaveLine();
        }
        replicaMessages.execute(request, replica, nextWaitedNanos, now).ifPresent(failure -> {
            ongoing.unsendable(request.id(), failure, now);
            replicas().line().slotFreed(turn);
        });
    }

    /** Not known for other handles; requests in one queue have waited about as long. */
    private long nextWaitedNanos(PendingRequest sent, long now) {
        if (ongoing.hasWaiting()) {
            return ongoing.nextWaitedNanos(now);
        }
        return replicas().line().hasOthers(turn) ? Math.max(1, sent.waitedNanos(now)) : 0;
    }
}
