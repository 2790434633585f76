package io.swell.handle.actor;

import akka.actor.Cancellable;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.shared.protocol.HandleCommand;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The single timer with which a handle watches the timeouts of all its calls. It is only set again for an earlier time, so that a
 * request that is answered in time need not cancel it, and an idle handle has no timer.
 */
final class DueTimer {

    /** Something may be due. Ignored unless it is from the latest timer. */
    record Due(long atNanos) implements HandleActor.Own {}

    /** Longest delay, since Akka refuses delays of years. */
    private static final long LONGEST_DELAY_NANOS = Duration.ofDays(1).toNanos();

    private final ActorContext<HandleCommand> context;
    private @Nullable Cancellable running;
    private long atNanos;

    DueTimer(ActorContext<HandleCommand> context) {
        this.context = context;
    }

    /** Fires at this time or earlier. */
    void fireBy(long dueNanos, long nowNanos) {
        if (running != null && atNanos - dueNanos <= 0) {
            return;
        }
        cancel();
        long delayNanos = Math.clamp(dueNanos - nowNanos, 0, LONGEST_DELAY_NANOS);
        atNanos = nowNanos + delayNanos;
        running = context.scheduleOnce(Duration.ofNanos(delayNanos), context.getSelf(), new Due(atNanos));
    }

    /** Whether this is the firing of the timer that was set last; it no longer runs then. */
    boolean fired(Due due) {
        if (running == null || due.atNanos() != atNanos) {
            return false;
        }
        running = null;
        return true;
    }

    void cancel() {
        if (running != null) {
            running.cancel();
            running = null;
        }
    }
}
