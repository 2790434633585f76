package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.throughput.FailureAlarm;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Trial;

/**
 * Finds the most actors that may be busy at a time, if more make messages fail, or get less done in all. A partner that refuses calls
 * beyond its limit does the first, and a database whose locks pile up the second. The harm begins a {@link Trial}:
 *
 * <ol>
 *   <li>Half as many actors work, or as many as have worked without failures. If that changes nothing, as with invalid messages or longer
 *       jobs, the harm counts as usual.
 *   <li>The old number works again, since an outage may just have ended. The cut holds only if the harm returns. A single further
 *       actor goes first, for a moment: if the cut was just right, that loses far fewer messages.
 *   <li>After failures, the limit rises to just below the number that fails.
 * </ol>
 *
 * That number is tried again only after a pause, and if it does no harm then, the limit is lifted. Times are in seconds.
 */
final class HarmLimit {

    enum Harm {
        FAILURES,
        SLOWNESS
    }

    /**
     * A deployment at a report.
     *
     * @param busy actors, of those that are running
     * @param usualSeconds of a message while few actors were busy
     */
    record Situation(int queued, int busy, int running, double usualSeconds) {}

    /** Unusual failures that a try may have. Twice as many begin no trial yet. */
    private static final int TOLERATED_FAILURES = 3;

    /** The share of failures beyond the usual one that counts as harm. From it on, a deployment is degraded. */
    private static final double HARMFUL_SHARE = 0.05;

    /** Messages that give a share of failures, or a rate, to about a tenth. */
    private static final int SAMPLE = 100;

    /** The share of a rate below which another one is lower, and not only by chance. */
    private static final double LOWER = 0.8;

    /** A queue that has not shrunk for so long is no mere burst. This is also the first pause. */
    private static final double LASTING_SECONDS = 10;

    /** For the routers to learn of a limit, and to report what came of it. */
    private static final double SHORTEST_TRY_SECONDS = 1;

    /** On a busy machine, failures from before a change are reported for so long. */
    private static final double LATEST_REPORT_SECONDS = 3;

    /** Further cuts without any gain end after this time. Refusals show at once, and slow failures would hold up sound messages for long. */
    private static final double LONGEST_SEARCH_SECONDS = 0.75;

    /** A try loses messages. So while the limit keeps up with the load, it waits for so many pauses: at first for an hour. */
    private static final int PAUSES_WITHOUT_NEED = 360;

    /** After so many pauses, at first five minutes, failures that were usual may have another cause. */
    private static final int PAUSES_OF_USUAL_FAILURES = 30;

    private final Trial trial = new Trial(LASTING_SECONDS, 3_600);
    private final FailureAlarm alarm = new FailureAlarm(HARMFUL_SHARE);
    private Harm harm = Harm.FAILURES;

    /** The fewest actors that have done harm, and whether numbers just below may do so too. */
    private int harmful;

    private boolean isSearching;

    /** The limit from before a cut, until it applies again; otherwise 0. */
    private int oldNumber;

    /** The most actors that were busy without a failure, and the time without one that may raise that number. */
    private int proven;

    private ThroughputWindow flawless = ThroughputWindow.EMPTY;

    /** The time in which messages have waited without a break, and the most that did. */
    private ThroughputWindow backlog = ThroughputWindow.EMPTY;

    private int mostQueued;

    /** The time of a message that fewer actors did not shorten. */
    private double harmlessSeconds;

    /** For how long the cuts have gone on, or the present try of more actors has been put to use. */
    private double triedSeconds;

    /** Takes in the step up to a report, in which a message arrives when it goes to an actor. */
    void observe(ThroughputWindow step, Situation at) {
        // Some messages may wait in stashes.
        boolean isFull = (at.queued > 0 || at.busy > trial.limit()) && at.running >= trial.limit();
        triedSeconds +=
                isFull || trial.phase() == Trial.Phase.FEWER || trial.limit() == Trial.NONE ? step.seconds() : 0;
        backlog = at.queued > 0 && !trial.isTrying() ? backlog.plus(step) : ThroughputWindow.EMPTY;
        mostQueued = backlog.seconds() == 0 ? 0 : Math.max(mostQueued, at.queued);
        if (trial.add(step, true)) {
            boolean fails =
                    alarm.rings(step, tried(step), trial.isTrying() ? TOLERATED_FAILURES : 2 * TOLERATED_FAILURES + 1);
            switch (trial.phase()) {
                case FEWER -> judgeCut(trial.measured(), trial.before(), fails, at);
                case MORE -> judgeMore(trial.measured(), trial.before(), fails);
                case OPEN, HOLD -> watch(step, at, isFull, fails);
            }
        }
    }

    private void watch(ThroughputWindow step, Situation at, boolean isFull, boolean fails) {
        int allowed = Math.min(at.running, trial.limit());
        flawless = step.failures() > 0 ? ThroughputWindow.EMPTY : flawless.plus(step);
        if (flawless.hasTurnedOver(1)) {
            proven = Math.max(proven, Math.min(allowed, (int) Math.round(flawless.atOnce())));
            flawless = ThroughputWindow.EMPTY;
        }

        boolean isOverload = backlog.seconds() >= LASTING_SECONDS && at.queued + allowed >= mostQueued;
        if (fails) {
            double mean = alarm.run().atOnce();
            int peak = Math.max(at.busy, (int) Math.ceil(mean + ActorSizing.DEVIATIONS * Math.sqrt(mean)));
            cut(Harm.FAILURES, alarm.run(), Math.min(peak, allowed));
        } else if (isFull && (isSearching || trial.hasPaused(isOverload ? 1 : PAUSES_WITHOUT_NEED))) {
            // Each actor too many loses messages.
            int further = Math.max(1, Math.min(allowed / 4, (harmful - allowed) / 2));
            tryMore(harm == Harm.FAILURES ? allowed + further : Trial.NONE, trial.before());
        } else if (usualFailures() > HARMFUL_SHARE && trial.hasPaused(PAUSES_OF_USUAL_FAILURES)) {
            alarm.accept(0, 1);
            proven = 0;
        } else if (backlog.seconds() >= LASTING_SECONDS && backlog.answers() >= SAMPLE) {
            double longer = ActorSizing.LONGER * Math.max(at.usualSeconds, harmlessSeconds);
            boolean isLimitedByFailures = harm == Harm.FAILURES && trial.phase() == Trial.Phase.HOLD;
            if (isOverload && !isLimitedByFailures && backlog.atOnce() > allowed - 1 && backlog.turn() > longer) {
                cut(Harm.SLOWNESS, backlog, allowed);
            }
            backlog = ThroughputWindow.EMPTY;
        }
    }

    /** Failures first take away only the actors beyond those that have worked well, so that an outage costs nothing. */
    private void cut(Harm found, ThroughputWindow evidence, int busy) {
        harm = found;
        int fewer = Math.max(busy / 2, harm == Harm.FAILURES ? proven : 0);
        if (fewer == 0) {
            takeAsUsual(evidence);
        } else {
            harmful = trial.phase() == Trial.Phase.OPEN ? busy : harmful;
            triedSeconds = trial.isTrying() ? triedSeconds : 0;
            trial.tryFewer(Math.min(fewer, trial.limit()), evidence, evidence.turn());
        }
    }

    /** Tells an outage from a partner that takes fewer calls now. Either shows only once the messages from before have ended. */
    private void judgeFailuresOfProven(ThroughputWindow cut, double usualSeconds) {
        if (triedSeconds < Math.max(LATEST_REPORT_SECONDS, 2 * usualSeconds)) {
            trial.measureAfter(0);
        } else if (cut.answers() > 0) {
            proven = 0;
            triedSeconds = 0;
            cut(harm, cut, trial.limit());
        } else if (cut.seconds() > 2 * usualSeconds) {
            takeAsUsual(cut);
        }
    }

    /** Failures despite a limit show that it may stem from outages too. */
    private void takeAsUsual(ThroughputWindow evidence) {
        if (harm == Harm.FAILURES) {
            alarm.accept((double) evidence.failures(), tried(evidence));
            trial.hold(Trial.NONE);
        } else {
            harmlessSeconds = evidence.turn();
            trial.takeBack();
        }
    }

    private void judgeCut(ThroughputWindow cut, ThroughputWindow before, boolean fails, Situation at) {
        // A refusal frees its actor at once, so refusals stay the majority until the limit is nearly right.
        boolean isRefused = triedSeconds < LONGEST_SEARCH_SECONDS && failedShare(cut) > 0.5;
        boolean helps = harm == Harm.FAILURES
                ? cut.ended() >= trial.limit() && failsMore(before, cut)
                : cut.ended() >= SAMPLE && LOWER * cut.rate() > before.rate();
        // Longer jobs show much sooner than a gain does, and the cut harms them.
        boolean isInVain = harm == Harm.FAILURES
                ? tried(cut) >= 2 * SAMPLE || (fails && cut.ended() >= Math.max(trial.limit(), 2 * TOLERATED_FAILURES))
                : cut.ended() >= SAMPLE || (cut.ended() >= 2L * trial.limit() && cut.rate() < LOWER * before.rate());
        if (harm == Harm.FAILURES && fails && trial.limit() <= proven) {
            judgeFailuresOfProven(cut, at.usualSeconds);
        } else if (harm == Harm.FAILURES && fails && (isRefused || helps)) {
            cut(harm, cut, trial.limit());
        } else if (helps && failedShare(cut) <= usualFailures() + HARMFUL_SHARE) {
            int fewer = trial.limit();
            int next = Math.min(trial.held(), fewer + 1);
            // After several cuts, the old number would lose too many messages.
            isSearching = harm == Harm.FAILURES && fewer < harmful / 2;
            oldNumber = isSearching ? 0 : trial.held();
            trial.lift();
            trial.hold(fewer);
            tryMore(next, cut);
        } else if (fails && triedSeconds < LATEST_REPORT_SECONDS && cut.atOnce() > trial.limit() + 1) {
            trial.measureAfter(0); // the routers have not learned of the cut yet
        } else if (isInVain) {
            takeAsUsual(harm == Harm.FAILURES ? cut.plus(before) : before);
        }
    }

    private void tryMore(int actors, ThroughputWindow before) {
        triedSeconds = 0;
        trial.tryMore(actors, before, 0);
    }

    /** Without a limit a try holds nothing back, so it may as well last. */
    private void judgeMore(ThroughputWindow more, ThroughputWindow before, boolean fails) {
        int tried = trial.limit();
        boolean isSlower = harm == Harm.SLOWNESS
                && oldNumber == 0
                && more.atOnce() > trial.held()
                && triedSeconds >= before.turn()
                && more.fellBelow(LOWER, before);
        boolean isSound = more.ended() >= 2 * SAMPLE || (harm == Harm.FAILURES && more.failures() == 0);
        double leastSeconds = tried == Trial.NONE ? LASTING_SECONDS : SHORTEST_TRY_SECONDS;
        if (fails || isSlower) {
            oldNumber = 0;
            harmful = Math.min(harmful, tried);
            isSearching = harm == Harm.FAILURES && tried > trial.held() + 1;
            trial.hold(trial.held());
            trial.measureAfter(Math.max(SHORTEST_TRY_SECONDS, more.turn()));
        } else if (oldNumber > 0) {
            if (more.seconds() >= SHORTEST_TRY_SECONDS) {
                tryMore(oldNumber, before);
                oldNumber = 0;
            }
        } else if (isSound && triedSeconds >= Math.max(leastSeconds, 2 * more.turn())) {
            trial.move(tried < harmful ? tried : Trial.NONE);
        }
    }

    /** The messages that failures are compared with. Failures often end far sooner than successes, so the open messages count too. */
    private static double tried(ThroughputWindow time) {
        return (double) Math.max(time.arrivals(), time.failures());
    }

    private static double failedShare(ThroughputWindow time) {
        return (double) time.failures() / Math.max(1, tried(time));
    }

    /** Whether one share of failures is above the other by more than three standard errors. */
    private static boolean failsMore(ThroughputWindow one, ThroughputWindow other) {
        double common = failedShare(one.plus(other));
        double variance = common * (1 - common) * (1 / Math.max(1, tried(one)) + 1 / Math.max(1, tried(other)));
        return failedShare(one) - failedShare(other) > ActorSizing.DEVIATIONS * Math.sqrt(variance);
    }

    /** The most actors that may be busy. */
    int actors() {
        return trial.limit();
    }

    Harm harm() {
        return harm;
    }

    /** The share of the messages that fail with any number of actors. */
    double usualFailures() {
        return alarm.usualShare();
    }
}
