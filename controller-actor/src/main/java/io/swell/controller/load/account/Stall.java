package io.swell.controller.load.account;

import io.swell.controller.load.slots.Silence;
import io.swell.controller.load.slots.Step;
import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;

/**
 * Follows a time in which a deployment answers nothing, as when a partner hangs or connections have leaked. The calls that pile up are no
 * demand, since no number of replicas is known to serve them. So they count neither as load nor in the {@link UsualTime}.
 *
 * <p>A stall lasts until those calls have left. If answers return and the pile stays, the calls have only become longer, and count in full.
 */
final class Stall {

    /** A pile that is gone within about a node's start needs no node. */
    private static final double DRAIN_SECONDS = 60;

    private final UsualTime usual;
    private final Silence silence = new Silence();

    /** The mean of ongoing calls in the latest step with answers, outside of a stall. */
    private double healthyOngoing = Double.POSITIVE_INFINITY;

    private boolean hadLongQueue;

    /** The time since then, or since answers have returned. */
    private ThroughputWindow held = ThroughputWindow.EMPTY;

    private double usualOngoing;
    private int replicasBefore;
    private boolean isOn;
    private boolean hasLastedWithQueue;

    /** The calls beyond the usual ones when answers returned; 0 until then. */
    private double pile;

    Stall(UsualTime usual) {
        this.usual = usual;
    }

    /**
     * @param slots of a replica
     * @param usualSeconds of a call; infinite if calls may take any time
     */
    void watch(Step step, int slots, double usualSeconds) {
        ThroughputWindow window = step.window();
        if (window.answers() > 0 && !isPossible()) {
            // The usual case stores no reference, for the reason that KeptTotals gives.
            usual.add(window);
            noteHealthy(window);
            replicasBefore = step.to().replicas();
            return;
        }
        Totals now = step.to();
        int ongoing = now.queued() + now.working();
        double excess = ongoing - usualOngoing;
        double servable = Math.min(window.ongoing(), (double) slots * now.replicas());
        held = held.plus(window);
        if (Double.isInfinite(usualSeconds) || now.replicas() == 0 || ongoing < Silence.LEAST_CALLS) {
            end(step, !isOn);
        } else if (window.answers() > 0) {
            onAnswers(step, excess, servable, usualSeconds);
        } else if (!isOn
                && (timeOutInQueue(servable, usualSeconds) || (now.queued() == 0 && excess < Silence.LEAST_CALLS))) {
            end(step, true);
        } else if (isOn || now.hasNewsSince(step.from())) { // without news, the next report may not be due yet

            silence.add(window.seconds(), Math.max(window.atOnce(), servable), usualSeconds);
            isOn |= silence.isStall();
            hasLastedWithQueue |= silence.isLastingStall() && now.queued() > 0;
        }
        replicasBefore = isOn ? replicasBefore : now.replicas();
    }

    /** In a long overload, calls time out just after they have got a slot, while the slots turn over as usual. That is demand. */
    private boolean timeOutInQueue(double servable, double usualSeconds) {
        return hadLongQueue && held.seconds() * servable < UsualTime.OVERDUE * usualSeconds * (double) held.failures();
    }

    private void onAnswers(Step step, double excess, double servable, double usualSeconds) {
        if (!isOn || (step.to().queued() == 0 && excess < Silence.LEAST_CALLS + Math.sqrt(usualOngoing))) {
            end(step, !isOn);
            return;
        }
        if (pile == 0) {
            pile = Math.max(1, excess);
            held = ThroughputWindow.EMPTY;
        }
        silence.end();
        // Slots and connections need a moment to return. A new replica that leaks too answers once with each
        // connection.
        boolean hasSettled =
                held.seconds() > UsualTime.OVERDUE * Math.max(1, usualSeconds) && held.answers() > servable;
        if (hasSettled && (excess <= 0 || excess > pile * (1 - held.seconds() / DRAIN_SECONDS))) {
            end(step, true);
        }
    }

    private void end(Step step, boolean wasWork) {
        ThroughputWindow window = step.window();
        if (wasWork) {
            if (isOn) {
                usual.forgetRecent();
            }
            usual.add(held);
        }
        if (!isOn && window.answers() > 0) {
            noteHealthy(window);
        }
        silence.end();
        held = ThroughputWindow.EMPTY;
        isOn = false;
        hasLastedWithQueue = false;
        pile = 0;
    }

    private void noteHealthy(ThroughputWindow window) {
        // The last step with answers may contain the beginning of a stall.
        usualOngoing = Math.min(healthyOngoing, window.ongoing());
        healthyOngoing = window.ongoing();
        hadLongQueue = window.hasLongQueue();
    }

    boolean isOn() {
        return isOn;
    }

    /** Whether the latest step is, or may turn out to be, part of a stall. */
    boolean isPossible() {
        return isOn || held.seconds() > 0;
    }

    boolean hasLastedWithQueue() {
        return hasLastedWithQueue;
    }

    Silence silence() {
        return silence;
    }

    /** The calls that were queued or running before it began. */
    double usualOngoing() {
        return usualOngoing;
    }

    /** That ran when it began. */
    int replicasBefore() {
        return replicasBefore;
    }
}
