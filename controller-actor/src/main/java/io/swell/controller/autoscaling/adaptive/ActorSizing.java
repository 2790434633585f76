package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.autoscaling.adaptive.ActorReason.Stop;
import io.swell.controller.load.WholeReplicas;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.throughput.KeptTotals;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.load.Patience;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.Locale;

/**
 * The rule of the policy {@code adaptive} for replicas that start quickly: as many run as the open messages need.
 *
 * <pre>
 * need     so many that the last open message begins in time ({@link Patience})
 *          at least those for the usual peak of open messages, and twice the busy ones for a saturated stream
 * ceiling  the lowest of {@link ActorLimits}: throughput, processors, room, callee, harm and failures
 * target   the highest need of 30 s, or of a written keep-after-peak
 * </pre>
 *
 * It forecasts nothing, since an actor starts sooner than a load could be measured. A replica with slots counts as an actor with a lane
 * for each call that it is seen to take, and is added only for calls that wait. Times are in seconds.
 */
public final class ActorSizing {

    /** For which the highest need is kept. With a shorter time, a steady random load would start an actor every few seconds. */
    private static final double HOLD_SECONDS = 30;

    /** For which the busy actors are averaged, and for which a ceiling goes on holding back messages. */
    static final double MEAN_SECONDS = 10;

    /** Random arrivals keep the open messages within so many standard deviations for 99.9 % of the time. */
    static final double DEVIATIONS = 3;

    /** The highest share of its time for which an actor is planned to be busy. Fuller ones work off a queue too slowly. */
    private static final double FULLEST = 0.9;

    /** Shorter messages mostly wait for their sender or the network, so they get actors only while those are busy. */
    private static final double QUICK_SECONDS = 0.001;

    /** The share of its time for which an actor with such messages must be busy. */
    private static final double IDLE_SHARE = 0.4;

    /** So much of a turn may be cold code, or Swell's own work. The forecast sizes actors with shorter turns by their CPU use. */
    static final double OVERHEAD_SECONDS = 100e-6;

    /** The share of the tolerated wait after which a message behind long ones is overdue. It is below the half at which a handle reports it. */
    private static final double OVERDUE_SHARE = 0.4;

    /** A message counts as longer than usual from this factor on. */
    static final double LONGER = 1.5;

    /** The starts within this time are compared. The first loads classes, and many at once wait for each other. */
    private static final double STARTS_SECONDS = 60;

    private final ActorLimits limits = new ActorLimits();
    private final Hold held = new Hold(HOLD_SECONDS);

    /** The most open messages lately. Callers that wait for their answers never have more, so they need no actors for random peaks. */
    private final Hold mostOpen = new Hold(2 * HOLD_SECONDS);

    private final KeptTotals seen = new KeptTotals();

    private Patience patience = new Patience(0, 0);

    /** How a replica works on its messages. */
    private ActorUse actor = ActorUse.NONE;

    /** The calls that a replica with slots has had while others waited; 1 with windows. */
    private int slots = 1;

    private double now;
    private double latestStart;
    private boolean isStartRepeated;
    private double quickestStart;
    private double quickestStartAt = Double.NEGATIVE_INFINITY;
    private double meanBusy;

    /** Messages that ended per second, up to the latest report. */
    private double rate;

    private double hadRoomAt;

    /** The actors for messages that have waited too long at the latest report. */
    private int forOverdue;

    private int running;

    private int needed = 1;
    private int actors;
    private ActorReason reason = ActorReason.NONE;
    private ActorReason ofHighest = ActorReason.NONE;

    /** Keeps the present actors, like those of a peak. */
    public ActorSizing(int actors, long nowMicros) {
        now = nowMicros / 1e6;
        hadRoomAt = now;
        this.actors = Math.max(1, actors);
        held.add(this.actors, now);
    }

    /**
     * Takes in the load before a decision.
     *
     * @param isBatchOver whether a batch has just ended that had further nodes, which held actors would keep
     */
    public void observe(AutoscalingConfig config, Facts facts, boolean isBatchOver) {
        LoadAccount account = facts.account();
        Totals totals = account.latestOfActors();
        double seconds = totals.atMicros() / 1e6 - now;
        now += seconds;
        followStart(facts.replicaStartSeconds());
        patience = new Patience(config.slo().longestWait().orElseThrow().toNanos() / 1e9, quickestStart);
        limits.observe(account.calls().use());
        followActor(account, totals);
        running = totals.replicas();

        followReports(totals, account);
        hadRoomAt = !account.calls().haveWindows() && facts.hosts().lackRoom() ? hadRoomAt : now;
        double busy = account.calls().haveWindows()
                ? account.fullness(0).busyReplicas()
                : Math.min(totals.replicas(), (double) totals.working() / slots);
        meanBusy += Math.min(1, seconds / MEAN_SECONDS) * (busy - meanBusy);

        size(config, facts, totals, busy);
        hold(config, facts, isBatchOver);
    }

    private void followActor(LoadAccount account, Totals totals) {
        actor = account.calls().actor();
        if (account.calls().haveWindows()) {
            return;
        }
        if (totals.queued() > 0 && totals.replicas() > 0) {
            int taken = WholeReplicas.up((double) totals.working() / totals.replicas());
            int most = Math.min(account.capacity().present(), actor.lanes() > 0 ? actor.lanes() : Integer.MAX_VALUE);
            slots = Math.max(1, Math.min(most, seen.get().queued() > 0 ? Math.max(slots, taken) : taken));
        }
        ActorUse.Kind kind = limits.throughput.isMeasured() ? ActorUse.Kind.INNER_QUEUE : ActorUse.Kind.UNKNOWN;
        actor = new ActorUse(kind, slots, limits.throughput.messageSeconds()).withLanes(slots);
    }

    private void followStart(double start) {
        if (start != latestStart && (start < quickestStart || now - quickestStartAt > STARTS_SECONDS)) {
            quickestStart = start;
            quickestStartAt = now;
        }
        isStartRepeated |= latestStart > 0 && start != latestStart;
        latestStart = start;
    }

    private void followReports(Totals totals, LoadAccount account) {
        Totals before = seen.get();
        if (seen.isEmpty() || account.isCatchingUp()) {
            seen.set(totals);
            forOverdue = 0;
        } else if (totals.hasNewsSince(before) || totals.waitedMicros() != before.waitedMicros()) {
            seen.set(totals);
            ThroughputWindow step = atActors(before, totals, account);
            int busy = Math.min(WholeReplicas.up((double) totals.working() / slots), running);
            rate = step.seconds() > 0 ? (double) step.ended() / step.seconds() : rate;
            boolean areOfRouters = account.calls().areOfRouters(); // slots have ceilings of their own
            if (areOfRouters && !account.lacksProcess()) {
                limits.harm.observe(
                        step,
                        new HarmLimit.Situation(totals.queued(), busy, running, limits.throughput.messageSeconds()));
            }
            limits.throughput.observe(
                    step,
                    busy,
                    before.queued() > 0 ? reason.wanted() : 0,
                    areOfRouters ? limits.harm.usualFailures() : 1);
            forOverdue = account.lacksProcess() ? 0 : forOverdue(step, totals, account);
        } else if (totals.queued() == 0) {
            forOverdue = 0;
        }
    }

    /** A step as the actors see it: a message arrives when one of them gets it, and its timeout is not their failure. */
    private ThroughputWindow atActors(Totals from, Totals to, LoadAccount account) {
        ThroughputWindow all = ThroughputWindow.between(from, to, false);
        long failures =
                Math.round((double) all.failures() * (1 - account.outcomes().timeoutShare()));
        long begun = all.answers() + failures + to.working() - from.working();
        double worked = Math.min(Math.max(from.replicas(), to.replicas()) * all.seconds(), all.workedSeconds() / slots);
        return new ThroughputWindow(all.seconds(), begun, all.answers(), failures, 0, worked, false);
    }

    /** The actors for messages that have waited too long, since those ahead of them are longer than usual. Only the latest step shows how long. */
    private int forOverdue(ThroughputWindow step, Totals totals, LoadAccount account) {
        int serving = account.calls().states().serving(totals.replicas());
        double messageSeconds = step.turn();
        boolean areLonger = messageSeconds > LONGER * actor.seconds();
        double mostSeconds = (areLonger ? OVERDUE_SHARE : 1) * patience.seconds(serving);
        long overdue = account.queueAge().olderThan(mostSeconds, totals.atMicros());
        if (overdue == 0 || messageSeconds < QUICK_SECONDS || !startsQuickly() || takesAnyNumber()) {
            return 0;
        }
        double forAll = patience.actorsFor(serving + totals.queued(), messageSeconds, 1);
        return Math.max(serving + 1, WholeReplicas.up(forAll));
    }

    /** Whether an actor takes ever more messages at a time, so that they need no further one. One that writes batches is filled by its turns. */
    private boolean takesAnyNumber() {
        return actor.kind() == ActorUse.Kind.MANY && actor.lanes() == 0 && actor.seconds() < QUICK_SECONDS;
    }

    private void size(AutoscalingConfig config, Facts facts, Totals totals, double busy) {
        LoadAccount account = facts.account();
        boolean hasWindows = account.calls().haveWindows();
        double usualBusy = Math.min(busy, meanBusy);
        boolean mayGrow = hasWindows || (totals.queued() > 0 && startsQuickly() && !isAtCeiling(account));
        int forStream = account.hasSaturatedStream() && totals.queued() > 0 && actor.seconds() >= QUICK_SECONDS
                ? WholeReplicas.up(2 * busy)
                : 0;
        int forWaiting = mayGrow ? Math.max(Math.max(forOverdue, forStream), forOpen(totals)) : 0;
        mostOpen.add(totals.queued() + totals.working(), now);
        int forUsual = hasWindows ? forUsualPeak(usualBusy) : 0;
        int wanted = Math.max(1, Math.max(forWaiting, forUsual));

        needed = Math.min(wanted, config.maxReplicas());
        Bound<Stop> ceiling = needed > 1
                ? limits.lowest(needed, Math.max(1, Math.min(actors, running)), slots, lacksRoom(), facts, now)
                : Bound.ceiling(1, Stop.NONE);
        needed = ceiling.apply(needed);
        int waiting = forWaiting > Math.max(1, forUsual) || wanted > needed
                ? Math.max(totals.queued(), open(totals) - totals.replicas())
                : 0;
        reason = new ActorReason(
                wanted, waiting, usualBusy, actor.showsItsKind() ? slots * actor.seconds() : 0, ceiling.reason());
    }

    /** Whether a limit holds the slots down. It counts for each replica, so further ones on the same nodes would get around it. */
    private static boolean isAtCeiling(LoadAccount account) {
        return !account.calls().haveWindows()
                && (account.capacity().isAtCeiling()
                        || account.capacity().use().poolSlots() > 0
                        || account.bottleneck().isTested());
    }

    /** The messages that need an actor. Those inside one wait there only if it has lanes, as with a stash or a few children. */
    private int open(Totals totals) {
        return totals.queued() + (actor.lanes() > 0 ? totals.working() : Math.min(totals.working(), totals.replicas()));
    }

    private int forOpen(Totals totals) {
        int forSlots = actor.kind() == ActorUse.Kind.MANY && actor.slots() > 0
                ? WholeReplicas.up((double) (totals.queued() + totals.working()) / actor.slots())
                : 0;
        return forSlots > 0 && takesAnyNumber() ? forSlots : Math.max(forSlots, forTurns(totals));
    }

    private int forTurns(Totals totals) {
        if (actor.lanes() == 0 && totals.queued() == 0) {
            return 0;
        }
        int open = open(totals);
        // The first start has loaded classes, so a second one is tried before it counts as slow.
        Patience ofNone = new Patience(patience.goalSeconds(), 0);
        int forTrial = isStartRepeated ? 0 : Math.min(totals.replicas() + 1, actorsFor(open, ofNone));
        return Math.max(forTrial, actorsFor(open, patience));
    }

    private int actorsFor(int open, Patience within) {
        double seconds = actor.showsItsKind() ? actor.seconds() : limits.throughput.messageSeconds();
        double wanted = within.actorsFor(open, seconds, Math.max(1, actor.lanes()));
        return WholeReplicas.up(
                seconds < QUICK_SECONDS ? Math.min(wanted, rate * (seconds - OVERHEAD_SECONDS) / IDLE_SHARE) : wanted);
    }

    private int forUsualPeak(double busy) {
        int lanes = Math.max(1, actor.lanes());
        double open = lanes * busy + DEVIATIONS * Math.sqrt(lanes * busy);
        double ifRandom = Math.max(busy / FULLEST, patience.actorsFor(open, actor.seconds(), lanes));
        return WholeReplicas.up(Math.min(ifRandom, (double) mostOpen.highest() / lanes));
    }

    /** Whether replicas with slots fit on no node, after those that fit have had the time to start. */
    private boolean lacksRoom() {
        return now - hadRoomAt > patience.goalSeconds();
    }

    /** Keeps the highest need for a while, unless those actors are in the way or fit nowhere. */
    private void hold(AutoscalingConfig config, Facts facts, boolean isBatchOver) {
        boolean isWritten = config.hasWrittenKeepAfterPeak();
        held.setSeconds(isWritten ? (double) config.keepAfterPeak().toSeconds() : HOLD_SECONDS);
        boolean givesWay = isAtCeiling(facts.account())
                || (!isWritten && (isBatchOver || facts.hosts().keepNeighbourOut()));
        int most = givesWay ? needed : lacksRoom() ? Math.max(needed, running) : actors;
        if (actors > most) {
            held.clear();
            held.add(most, now);
        }
        int highestBefore = held.highest();
        held.add(needed, now);
        if (needed == held.highest()) {
            ofHighest = reason;
        } else if (held.highest() < highestBefore) { // the cause of this later peak is not kept
            ofHighest = new ActorReason(held.highest(), 0, 0, 0, Stop.NONE);
        }
        actors = Math.min(config.maxReplicas(), held.highest());
    }

    /** Whether a message that waits for a new actor is still on time. */
    public boolean startsQuickly() {
        return quickestStart <= patience.goalSeconds();
    }

    /** The messages that each works on at a time; 1 with windows. */
    public int slots() {
        return slots;
    }

    /** The number of actors that there should be. */
    public int actors() {
        return actors;
    }

    /** Those of them that the open messages need now. */
    public int needed() {
        return needed;
    }

    /** When actors are removed or a limit ends, unless a report comes first. */
    public long dueMicros() {
        double due = Math.min(actors > 1 ? held.until() : Double.POSITIVE_INFINITY, limits.endsAt(now));
        return Double.isFinite(due) ? (long) Math.ceil(1e6 * due) + 1_000 : Long.MAX_VALUE;
    }

    /**
     * The most actors that may be busy at a time; 0 if all may.
     *
     * @param forecast actors whose CPU the load is expected to need
     */
    public int mostBusy(int forecast) {
        int most = limits.mostBusy(forecast, now);
        return most < Math.max(running, actors) ? most : 0;
    }

    /**
     * For example "340 messages wait, of 200 ms each", and why the target differs from their need.
     *
     * @param doAllStay whether actors stay beyond the target too
     */
    public String result(int maxReplicas, boolean doAllStay) {
        if (doAllStay && reason.waiting() == 0 && running > needed) {
            return String.format(Locale.ROOT, "%.1f of %d actors are busy", reason.busy(), running);
        }
        if (actors() <= needed || doAllStay) {
            boolean isAtMaximum = reason.stop() == Stop.NONE && reason.wanted() > maxReplicas;
            return reason.words(false)
                    + (isAtMaximum ? ", but max-replicas allows " + maxReplicas : reason.stop().words);
        }
        long left = (long) Math.ceil(held.until() - now);
        String time = left < 120 ? left + " s" : Math.round(left / 60.0) + " min";
        return reason.words(false) + "; " + actors() + " stay for another " + time + ", "
                + (ofHighest.wanted() < actors()
                        ? "since measuring has only begun"
                        : ofHighest.waiting() > 0 ? "since " + ofHighest.words(true) : "after a peak");
    }

    /** The figures behind that. */
    public String sum() {
        return String.format(
                Locale.ROOT,
                "%.1f actors are busy on average; another is added if a message would wait %s%s",
                meanBusy,
                ActorReason.time(patience.seconds(actors())),
                quickestStart > 0 ? ", and takes " + ActorReason.time(quickestStart) + " to start" : "");
    }
}
