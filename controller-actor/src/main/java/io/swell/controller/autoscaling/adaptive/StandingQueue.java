package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.NodeRoom;

/**
 * The rule of the policy {@code adaptive} for senders that wait for their answers. Such a sender sends a message for each answer, so its rate
 * equals the actors' throughput, and hides how much more it would send. If its messages wait at full CPUs, this rule tries further nodes.
 *
 * <pre>
 * stands   for 10 s the CPUs are full, messages wait, and their number changes less than random arrivals would change it
 * trial    twice the processors, and at least three more nodes; at most what the open messages and the pools can use
 * next     once the nodes are there and warm, if the queue still stands and the throughput has risen
 * </pre>
 *
 * {@link BatchSizing} gets the nodes. After a trial, the forecast keeps those that the load has filled. Times are in seconds.
 */
public final class StandingQueue {

    /** A start takes so long that steps of one node would leave most of a job to the first ones. */
    private static final int FEWEST_ADDED = 3;

    /** A trial has helped if it has brought this share of the throughput that its processors promise. New nodes are still cold. */
    private static final double LEAST_GAIN = 0.25;

    /** The nodes of a trial are awaited for so many starts. */
    private static final double STARTS_AWAITED = 3;

    /** Fewer ends do not tell waiting senders from random arrivals, unless each open message has been replaced. */
    private static final double FEWEST_ENDS = 25;

    /** Senders that wait send about as much as ends. Others have messages refused, or time out. */
    private static final double MOST_EXCESS = 0.1;

    /** The intervals that are judged together. */
    private static final class Period {
        double seconds;
        double pressedSeconds;
        double arrivals;
        double ended;
        int fewest = Integer.MAX_VALUE;
        int most;

        boolean isComplete() {
            return seconds >= AdaptiveSizing.MOMENT_SECONDS && ended >= Math.min(FEWEST_ENDS, most);
        }

        /** With random arrivals, the open messages would range over more than the root of the ends. */
        boolean isLevel() {
            return most - fewest <= Math.min(most / 2.0 + 1, Math.max(2, Math.sqrt(ended) / 2))
                    && arrivals - ended <= Math.max(2, MOST_EXCESS * ended);
        }
    }

    private Period period = new Period();

    /** The processors of the trial; 0 without one. */
    private double tried;

    private double processorsBefore;
    private double rateBefore;
    private double awaitedSeconds;
    private boolean isWarm;

    /** Whether a trial has not helped. None follows while this queue stands. */
    private boolean isInVain;

    /**
     * Takes in an interval, and returns the processors that the deployment should have; 0 if this rule asks for none.
     *
     * @param open messages that wait or run
     */
    public double observe(Interval interval, int open, Facts facts, double nodeStartSeconds) {
        LoadAccount account = facts.account();
        CallUse use = account.calls().use();
        boolean waits =
                account.calls().haveWindows() && open > 1 && (interval.queued() > 0 || use.waitingForCpu() >= 1);
        if (facts.nodeStartSeconds() == 0 || open <= 1 || (tried == 0 && !waits)) {
            return end();
        }
        NodeRoom room = facts.hosts().room();
        boolean isPressed = waits && !interval.isStalled() && BatchWork.fill(use, room.present());
        if (tried == 0 && !isPressed) {
            return end();
        }
        period.seconds += interval.seconds();
        period.pressedSeconds += isPressed ? interval.seconds() : 0;
        period.arrivals += interval.arrivals();
        period.ended += interval.ended();
        period.fewest = Math.min(period.fewest, open);
        period.most = Math.max(period.most, open);
        if (period.isComplete()) {
            Period last = period;
            period = new Period();
            judge(last, last.isLevel() || account.hasSaturatedStream(), use, room, nodeStartSeconds);
        }
        return tried;
    }

    private double end() {
        period = period.seconds == 0 ? period : new Period();
        tried = 0;
        isInVain = false;
        return 0;
    }

    private void judge(Period last, boolean isLevel, CallUse use, NodeRoom room, double nodeStartSeconds) {
        double rate = last.ended / last.seconds;
        if (tried > 0) {
            awaitedSeconds += last.seconds;
            boolean haveCome =
                    room.present() > tried - room.ofNode() / 2 || awaitedSeconds > STARTS_AWAITED * nodeStartSeconds;
            if (!haveCome || !isWarm) {
                isWarm = haveCome;
                return;
            }
            isInVain = rate / rateBefore - 1 <= LEAST_GAIN * (room.present() / processorsBefore - 1);
            tried = 0;
        }
        double ofMessage = Math.min(use.cpuOfCall(), room.ofNode());
        double wanted = Math.min(
                Math.max(2 * room.present(), room.present() + FEWEST_ADDED * room.ofNode()),
                Math.min(room.present() + room.further(), last.most * ofMessage));
        boolean stands = isLevel && last.pressedSeconds > last.seconds / 2;
        if (stands && !isInVain && wanted >= room.present() + room.ofNode() / 2 && room.ofNode() > 0) {
            tried = wanted;
            processorsBefore = room.present();
            rateBefore = rate;
            awaitedSeconds = 0;
            isWarm = false;
        }
    }
}
