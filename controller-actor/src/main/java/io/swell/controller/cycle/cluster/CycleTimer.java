package io.swell.controller.cycle.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.controller.load.pace.ReportRounds;
import io.swell.controller.load.pace.TickSchedule;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.timer.SingleTimer;
import java.time.Duration;

/**
 * Schedules the controller's work. Decides when the controller runs a cycle: when it has read the messages in its mailbox, with the
 * last report of a round, or when something is due. It sends the controller a message then.
 */
public final class CycleTimer implements AutoCloseable {

    /** Something may be due. */
    public enum Tick implements ControllerCommand.Local {
        INSTANCE
    }

    /** The controller no longer waits for the round's missing reports. */
    public enum RoundOver implements ControllerCommand.Local {
        INSTANCE
    }

    /** Comes after all messages that were in the mailbox, and so measures how long they wait. */
    public record Settle(long sentMicros) implements ControllerCommand.Local {}

    private final ActorRef<ControllerCommand> controller;
    private final TimerScheduler<ControllerCommand> timers;
    private final SingleTimer roundTimer;
    private final TickSchedule ticks;
    private boolean isSoon;
    private boolean awaitsRound;

    /** @param roundTimer is closed with this object */
    public CycleTimer(
            ActorRef<ControllerCommand> controller,
            TimerScheduler<ControllerCommand> timers,
            SingleTimer roundTimer,
            TickSchedule ticks) {
        this.controller = controller;
        this.timers = timers;
        this.roundTimer = roundTimer;
        this.ticks = ticks;
    }

    /** Runs a cycle after the messages that wait in the mailbox: many reports then cost one decision. */
    public void soon(long nowMicros) {
        if (!isSoon) {
            isSoon = true;
            controller.tell(new Settle(nowMicros));
        }
    }

    /** Runs a cycle after the other reports of the round, which share it. */
    public void withTheRound() {
        if (!isSoon && !awaitsRound) {
            awaitsRound = true;
            roundTimer.set(ReportRounds.SPREAD.toNanos(), () -> controller.tell(RoundOver.INSTANCE));
        }
    }

    /** The planned cycle begins. */
    public void settling() {
        isSoon = false;
    }

    /** A cycle has run; nothing waits for a round now. */
    public void taken() {
        if (awaitsRound) {
            awaitsRound = false;
            roundTimer.cancel();
        }
    }

    /** How late the present tick is. */
    public long ticked(long nowMicros) {
        long lateMicros = ticks.lateMicros(nowMicros);
        ticks.ticked(nowMicros);
        return lateMicros;
    }

    /** Whether a tick is planned. */
    public boolean isArmed() {
        return ticks.isSet();
    }

    /** Plans a tick for the time at which something is due, unless one comes earlier. */
    public void arm(long dueMicros, long nowMicros) {
        if (ticks.mustBeSet(dueMicros)) {
            long wait = ticks.set(dueMicros) - nowMicros;
            timers.startSingleTimer(Tick.INSTANCE, Duration.ofNanos(1_000 * Math.max(0, wait)));
        }
    }

    @Override
    public void close() {
        roundTimer.close();
    }
}
