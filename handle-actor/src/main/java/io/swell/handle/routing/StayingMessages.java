package io.swell.handle.routing;

import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages that cannot reach another process for the actors of this one. Such a message is found when it is encoded, so others
 * pay for no check. It then waits as if a local actor had refused it: that actor is its {@linkplain MessageOrder keeper}, any local actor
 * may take it in order, and later messages pass it on their way to other processes.
 */
final class StayingMessages {

    /** Each has a call of its own, which takes far more memory than a place in the {@link Backlog}. Behind so many, all messages wait. */
    static final int MOST_WAITING = 10_000;

    private final OngoingRequests ongoing;
    private final MessageOrder order;
    private final ReplicaSender sender;
    private boolean hasHadAny;

    StayingMessages(OngoingRequests ongoing, MessageOrder order, ReplicaSender sender) {
        this.ongoing = ongoing;
        this.order = order;
        this.sender = sender;
    }

    /** Whether it has had any, or one is among these messages, which have never been sent. */
    boolean hasAny(Stream<RoutedMessage> waiting) {
        hasHadAny = hasHadAny || waiting.anyMatch(sender::mustStay);
        return hasHadAny;
    }

    /**
     * For an attempt that could not be encoded. Returns whether it waits again.
     *
     * @param keeper that it had before; null for none
     */
    boolean takeBack(Attempt attempt, @Nullable ReplicaLoad keeper, Failure why, long now) {
        if (!mayStay(attempt) || attempt.call().size() > 1) {
            return false;
        }
        ReplicaLoad home = homeOf(attempt.call());
        if (home == null && keeper != null && keeper.isHere()) {
            home = keeper; // it may drain, but still takes what it has given back
        }
        if (home == null) {
            return false;
        }
        ongoing.refused(attempt, now);
        keep(attempt, home, why);
        return true;
    }

    /**
     * For a message that has failed at the replica of this attempt. If that could not read it, it has not run, and waits again as a call of
     * its own. Returns whether it does; the caller must then take it out of the attempt.
     */
    boolean takeUnread(Attempt attempt, RoutedMessage message, HandlerFailed why, long now) {
        if (!why.errorType().equals(HandlerFailed.REQUEST_UNREADABLE) || !mayStay(attempt)) {
            return false;
        }
        sender.wasUnreadable(message, attempt.replica().replica(), why.error());
        Call alone = attempt.call().part(List.of(message));
        ReplicaLoad home = homeOf(alone);
        if (home == null) {
            return false;
        }
        alone.returnsToQueue();
        Attempt waiting = ongoing.attempts.begin(alone, now);
        ongoing.attempts.queue().add(waiting);
        keep(waiting, home, why);
        return true;
    }

    /** The local actors have their own copies of a broadcast. */
    private static boolean mayStay(Attempt attempt) {
        return !attempt.replica().isHere() && attempt.call().addressee() == null;
    }

    private @Nullable ReplicaLoad homeOf(Call message) {
        return ongoing.replicas().replicas().stream()
                .filter(it -> it.isHere() && it.isUsable() && !order.hasHadLater(it, message))
                .min(Comparator.comparing(it -> it.isSuspect() || !it.takesMessages()))
                .orElse(null);
    }

    private void keep(Attempt waiting, ReplicaLoad home, Failure why) {
        hasHadAny = true;
        order.keepHere(waiting, home, why);
        sender.stays(waiting.call().run().first(), home.replica(), why.message());
    }
}
