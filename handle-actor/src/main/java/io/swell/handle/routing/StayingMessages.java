package io.swell.handle.routing;

import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.MessageOrder;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages that cannot reach another process for the actors of this one. Such a message is found when it is encoded, so others
 * pay for no check. It then waits as if a local actor had refused it: that actor is its {@linkplain MessageOrder keeper}, any local actor
 * may take it in order, and later messages pass it on their way to other processes.
 *
 * <p>Without a local actor it is <i>homeless</i>, and waits for the one that the controller starts upon the {@link NeedsReporter}'s report.
 */
final class StayingMessages {

    /** Each has a call of its own, which takes far more memory than a place in the {@link MessageBacklog}. Behind so many, all messages wait. */
    static final int MOST_WAITING = 10_000;

    /** A backlog that has waited so long is probed, once in that time. */
    private static final long PROBE_NANOS = 1_000_000_000;

    private static final int PROBED_MESSAGES = 8;

    final LocalActorWait actorWait = new LocalActorWait();
    private final OngoingRequests ongoing;
    private final MessageOrder order;
    private final ReplicaSender sender;
    private boolean hasHadAny;
    private long found;
    private OptionalLong probedNanos = OptionalLong.empty();
    private boolean haveProbedStayed;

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

    /** How many there have been. */
    long found() {
        return found;
    }

    boolean lackActor() {
        return !order.homeless().isEmpty();
    }

    /**
     * Whether a backlog seems to consist of them. While all actors are local, no message is encoded, and a node would be added in vain.
     *
     * @param backlog its messages, the oldest first
     */
    boolean fill(Call head, Supplier<Stream<RoutedMessage>> backlog, long now) {
        if (head.ageNanos(now) < PROBE_NANOS) {
            return false;
        }
        if (probedNanos.isEmpty() || now - probedNanos.getAsLong() >= PROBE_NANOS) {
            probedNanos = OptionalLong.of(now);
            List<ReplicaLoad> actors = ongoing.replicas().replicas();
            haveProbedStayed = !actors.isEmpty()
                    && actors.stream().allMatch(ReplicaLoad::isHere)
                    && backlog.get().limit(PROBED_MESSAGES).allMatch(sender::mustStay);
        }
        return haveProbedStayed;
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
        if (home == null && hasLocalActor()) {
            return false;
        }
        ongoing.refused(attempt, now);
        keep(attempt, home, why, now);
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
        if (home == null && hasLocalActor()) {
            return false;
        }
        alone.returnsToQueue();
        Attempt waiting = ongoing.attempts.begin(alone, now);
        ongoing.attempts.queue().add(waiting);
        keep(waiting, home, why, now);
        return true;
    }

    /** For one whose keeper has ended. It fails if the other local actors have had later messages. */
    void keeperEnded(Attempt waiting, Failure why, long now) {
        if (hasLocalActor()) {
            ongoing.fail(waiting, why, now);
        } else {
            keep(waiting, null, why, now);
        }
    }

    /** Gives the homeless ones to a new local actor, or fails them if none will come. To be called before that actor can get a later message. */
    void review(long now) {
        if (!lackActor()) {
            return;
        }
        if (hasLocalActor()) {
            for (Attempt waiting : List.copyOf(order.homeless())) {
                ReplicaLoad home = homeOf(waiting.call());
                if (home == null) {
                    ongoing.fail(waiting, whyItStays(waiting), now);
                } else {
                    keep(waiting, home, whyItStays(waiting), now);
                }
            }
            ongoing.attempts.queue().unpark();
            return;
        }
        actorWait
                .whyInVain(sender.mayRunActorHere(), ongoing.replicas().limits().hold(), now)
                .ifPresent(cause -> List.copyOf(order.homeless())
                        .forEach(it -> ongoing.fail(it, withCause(whyItStays(it), cause), now)));
    }

    private static Failure whyItStays(Attempt waiting) {
        return Objects.requireNonNull(waiting.call().whyItStays());
    }

    private static Failure withCause(Failure why, String cause) {
        return why instanceof HandlerFailed failed
                ? new HandlerFailed(failed.deployment(), failed.errorType(), failed.error() + "; " + cause)
                : why;
    }

    private boolean hasLocalActor() {
        return ongoing.replicas().replicas().stream().anyMatch(it -> it.isHere() && it.isUsable());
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

    private void keep(Attempt waiting, @Nullable ReplicaLoad home, Failure why, long now) {
        hasHadAny = true;
        found++;
        order.keepHere(waiting, home, why);
        if (home == null) {
            actorWait.missed(now);
        } else {
            actorWait.found();
            sender.stays(waiting.call().run().first(), home.replica(), why.message());
        }
    }
}
