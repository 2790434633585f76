package io.swell.replica.serving;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Inquire;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.transport.EarlyMessages;
import io.swell.shared.transport.MessageArrivals;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the messages of routers into one replica, in their order. A draining replica lingers: a message that was on its way may be older
 * than what the other replicas have had, and then comes back by force.
 */
final class MessageDoor {

    enum Signal implements ReplicaCommand.Local {
        LINGERING_IS_OVER
    }

    /** Since the drain of an idle replica has begun. Routers hear of that at the same time. */
    private static final Duration WHEN_IDLE = Duration.ofMillis(500);

    /** Since the latest message that came or went back. A router repeats a refused one within {@code refusal-backoff-max}. */
    private static final Duration AFTER_MESSAGE = Duration.ofSeconds(2);

    private final MessageArrivals<ActorRef<HandleCommand>> arrivals = new MessageArrivals<>();
    private final EarlyMessages<ActorRef<HandleCommand>, Execute> early = new EarlyMessages<>(arrivals);
    private final TimerScheduler<ReplicaCommand> timers;
    private final Answers answers;
    private final boolean expectsMessages;

    private boolean isDraining;
    private boolean lingers;
    private long latestNanos = System.nanoTime() - AFTER_MESSAGE.toNanos();

    MessageDoor(TimerScheduler<ReplicaCommand> timers, Answers answers, boolean expectsMessages) {
        this.timers = timers;
        this.answers = answers;
        this.expectsMessages = expectsMessages;
    }

    /** Whether the request must wait or is refused, even if the replica has a free slot. */
    boolean keepsOut(Execute execute) {
        Routed routed = execute.routed().orElse(null);
        if (routed == null) {
            return false;
        }
        latestNanos = System.nanoTime();
        boolean isTooLate = isDraining && !routed.forced();
        if (!isTooLate && arrivals.isInOrder(execute.replyTo(), execute.requestId(), routed.after())) {
            return false;
        }
        if (!isTooLate && arrivals.isEarly(execute.replyTo(), routed.after())) {
            early.hold(
                            execute.replyTo(),
                            execute.requestId(),
                            routed.after(),
                            execute.request().encodedSize(),
                            execute)
                    .forEach(surplus -> answers.refuse(surplus, false, false));
        } else {
            refuse(execute, isTooLate, false);
        }
        if (isDraining) {
            linger();
        }
        return true;
    }

    void refuse(Execute execute, boolean isTooLate, boolean inLine) {
        if (execute.routed().isPresent()) {
            arrivals.close(execute.replyTo(), execute.requestId());
        }
        answers.refuse(execute, isTooLate, inLine);
    }

    /** The next message of the handle that has waited for an earlier one, and need not any more; null for none. */
    @Nullable
    Execute next(ActorRef<HandleCommand> handle) {
        return early.next(handle);
    }

    void taken(Execute execute) {
        if (execute.routed().isPresent()) {
            arrivals.taken(execute.replyTo(), execute.requestId());
        }
    }

    /** Returns a request to its router, apart from so many messages at its front. */
    void giveBack(Execute execute, int kept, boolean isEnding) {
        arrivals.givenBack(execute.replyTo(), execute.requestId(), kept > 0);
        answers.giveBack(execute, isDraining || isEnding, kept);
        latestNanos = System.nanoTime();
        if (isDraining && !isEnding) {
            linger();
        }
    }

    /** For a message that does not run here. */
    void answer(Inquire question) {
        if (early.has(question.replyTo(), question.requestId())) {
            arrivals.close(question.replyTo(), question.requestId()); // it is refused as the next one
        } else {
            answers.isNotRunning(question, arrivals.declareMissing(question.replyTo(), question.requestId()));
        }
    }

    /** @param hasBegun whether routers may know the replica */
    void drain(boolean hasBegun) {
        isDraining = true;
        if (hasBegun && (expectsMessages || !arrivals.isEmpty())) {
            linger();
        }
    }

    private void linger() {
        lingers = true;
        Duration left = AFTER_MESSAGE.minusNanos(System.nanoTime() - latestNanos);
        timers.startSingleTimer(Signal.LINGERING_IS_OVER, Collections.max(List.of(WHEN_IDLE, left)));
    }

    boolean lingers() {
        return lingers;
    }

    void close() {
        lingers = false;
        refuseEarly();
    }

    void refuseEarly() {
        early.clear().forEach(message -> answers.refuse(message, true, false));
    }
}
