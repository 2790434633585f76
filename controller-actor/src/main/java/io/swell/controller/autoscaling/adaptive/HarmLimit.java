package io.swell.controller.autoscaling.adaptive;

/**
 * Finds the most actors that may be busy at a time, if more make messages fail, or get less done in all. A partner that refuses calls
 * beyond its limit does the first, and a database whose locks pile up the second. Invalid messages and longer jobs look the same, so only a
 * trial can tell:
 *
 * <pre>
 * OPEN ─ harm ─► CUT    half as many. If that changes nothing, the harm counts as usual, and the limit is lifted
 *                 ▼
 *                HOLD ◄─► PROBE    while messages wait: one more, then two, then four, until the harm is back
 * </pre>
 *
 * Times are in seconds.
 */
final class HarmLimit {

    enum Harm {
        FAILURES,
        SLOWNESS
    }

    /**
     * A deployment at a report.
     *
     * @param running actors
     * @param usualSeconds of a message while few actors were busy
     */
    record Situation(int queued, int running, int maxReplicas, double usualSeconds) {}

    private enum Phase {
        OPEN,
        CUT,
        HOLD,
        PROBE
    }

    /** Failures that begin a trial. Half as many end one, and twice as many begin one after a trial that found nothing. */
    private static final int FEWEST_FAILURES = 8;

    /** The share of failures beyond the usual one that counts as harm. From it on, a deployment is degraded. */
    private static final double HARMFUL_SHARE = 0.05;

    /** Messages that give a share of failures, or a rate, to about a tenth. */
    private static final int SAMPLE = 100;

    /** The weight that earlier samples keep in what is usual. */
    private static final double KEPT = 0.75;

    /** The share of a rate below which another one is lower, and not only by chance. */
    private static final double LOWER = 0.8;

    /** A queue that has grown for so long is no mere burst. */
    private static final double LASTING_SECONDS = 5;

    /** For the routers to learn of a limit, and to report what came of it. */
    private static final double SHORTEST_PROBE_SECONDS = 0.25;

    /** Further cuts without any gain end after this time. Refusals show at once, and slow failures would hold up sound messages for long. */
    private static final double LONGEST_SEARCH_SECONDS = 0.75;

    /** Between probes that bring the harm back. The first is short, since that may be chance. It grows up to the time for which a finding holds. */
    private static final double FIRST_PAUSE_SECONDS = 5;

    private static final int PAUSE_GROWTH = 4;

    private static final double MEMORY_SECONDS = 300;

    /** A trial that found nothing is repeated only after so many times its length. */
    private static final int RESTS_PER_TRIAL = 50;

    private Phase phase = Phase.OPEN;
    private Harm harm = Harm.FAILURES;

    /** 0 for none. */
    private int limit;

    /** The largest limit that has done no harm, and the smallest that has in a probe; 0 for none. */
    private int harmless;

    private int harmful;
    private int stride;

    /** Since the latest change or verdict, and the part of that in which messages waited for the limit. */
    private Progress sample = Progress.NONE;

    private double fullSeconds;

    /** What has caused the latest cut. */
    private Progress beforeCut = Progress.NONE;

    /** The sample with the highest rate since then. */
    private Progress best = Progress.NONE;

    /** The time in which a lasting overload may show, and the queue at its beginning. */
    private Progress period = Progress.NONE;

    private int queuedBeforePeriod;

    /** The latest messages under a limit that did no harm. */
    private Progress usual = Progress.NONE;

    /** The time of a message that fewer actors did not shorten. */
    private double harmlessSeconds;

    /** The most actors that were busy without a failure. Failures with no more than these are not due to growth. */
    private long provenBusy;

    private double now;
    private double changedAt;
    private double trialBeganAt;
    private double reachedAt;
    private double probeAt;
    private double pause;
    private double usualUntil = Double.POSITIVE_INFINITY;

    /** Takes in the step up to a report. */
    void observe(Progress step, Situation at, double nowSeconds) {
        boolean hasSettled =
                phase == Phase.OPEN || now > changedAt + (phase == Phase.CUT ? beforeCut.messageSeconds() : 0);
        now = nowSeconds;
        boolean isFull = (at.queued > 0 || step.busy() > limit) && at.running >= limit; // some may wait in stashes
        reachedAt = isFull ? now : reachedAt;
        boolean failsAtRest = step.succeeded() == 0 && step.failed() > 0 && step.busy() == 0 && at.queued == 0;
        if (failsAtRest && (phase == Phase.OPEN || phase == Phase.HOLD)) {
            return; // an outage. Its end would look like the success of a cut
        }
        if (hasSettled || phase == Phase.PROBE) { // earlier messages still end under the former limit
            sample = sample.plus(step);
            fullSeconds += isFull ? step.seconds() : 0;
        }
        switch (phase) {
            case OPEN -> watch(step, at);
            case CUT -> judgeCut();
            case HOLD -> {
                watch(step, at);
                if (phase == Phase.HOLD && isFull && now >= probeAt) {
                    probe(at.maxReplicas);
                }
            }
            case PROBE -> judgeProbe(at.maxReplicas);
        }
    }

    /** Lifts a limit that no queue has reached for long. */
    void advance(double nowSeconds) {
        if (nowSeconds >= forgetsAt()) {
            enter(Phase.OPEN, 0);
        }
    }

    double forgetsAt() {
        return limit == 0 ? Double.POSITIVE_INFINITY : reachedAt + MEMORY_SECONDS;
    }

    private void watch(Progress step, Situation at) {
        if (now > usualUntil) { // failures that were usual may have another cause by now
            usual = Progress.NONE;
            usualUntil = Double.POSITIVE_INFINITY;
        }
        if (step.failed() == 0 && step.succeeded() >= step.meanBusy()) {
            provenBusy = Math.max(provenBusy, Math.round(step.meanBusy()));
        }
        boolean isOutage = usual.failedShare() > 0.5 || (sample.busy() > 0 && sample.busy() <= provenBusy);
        if (!isOutage && hasFailures(Double.isFinite(usualUntil) ? 2 * FEWEST_FAILURES : FEWEST_FAILURES)) {
            double mean = sample.meanBusy();
            int peak = Math.max(sample.busy(), (int) Math.ceil(mean + ActorSizing.DEVIATIONS * Math.sqrt(mean)));
            beginTrial(Harm.FAILURES, sample, Math.min(peak, limit > 0 ? limit : at.running));
            return;
        }
        if (sample.tried() >= SAMPLE) {
            usual = usual.times(KEPT).plus(sample);
            sample = Progress.NONE;
        }
        if (phase == Phase.OPEN) {
            watchRate(step, at);
        }
    }

    private void watchRate(Progress step, Situation at) {
        period = period.plus(step);
        if (period.seconds() < LASTING_SECONDS || period.succeeded() < SAMPLE) {
            return;
        }
        Progress ended = period;
        boolean isOverload =
                queuedBeforePeriod > 0 && at.queued > queuedBeforePeriod && ended.meanBusy() > at.running - 1;
        period = Progress.NONE;
        queuedBeforePeriod = at.queued;
        if (isOverload && ended.messageSeconds() > ActorSizing.LONGER * Math.max(at.usualSeconds, harmlessSeconds)) {
            beginTrial(Harm.SLOWNESS, ended, at.running);
        }
    }

    /** Whether at least so many have failed, and more than is usual. */
    private boolean hasFailures(int fewest) {
        return sample.failed() >= fewest && exceedsUsual() && (usual.failed() == 0 || sample.failsMoreThan(usual));
    }

    private boolean exceedsUsual() {
        return sample.failedShare() > usual.failedShare() + HARMFUL_SHARE;
    }

    private void beginTrial(Harm found, Progress evidence, int busy) {
        harm = found;
        trialBeganAt = now;
        reachedAt = now;
        pause = FIRST_PAUSE_SECONDS;
        cut(evidence, busy);
    }

    private void cut(Progress evidence, int busy) {
        beforeCut = evidence;
        provenBusy = Math.min(provenBusy, busy / 2);
        if (busy > 1) {
            enter(Phase.CUT, busy / 2);
        } else {
            takeAsUsual(evidence);
        }
    }

    private void takeAsUsual(Progress evidence) {
        if (harm == Harm.FAILURES) {
            usual = evidence;
            usualUntil = now + Math.max(MEMORY_SECONDS, RESTS_PER_TRIAL * (now - trialBeganAt));
        } else {
            harmlessSeconds = evidence.messageSeconds();
        }
        enter(Phase.OPEN, 0);
    }

    private void judgeCut() {
        if (sample.ended() < Math.max(limit, FEWEST_FAILURES / 2)) {
            return;
        }
        if (harm == Harm.SLOWNESS) {
            // Longer jobs show much sooner than a gain does, and the cut harms them.
            boolean isLower =
                    sample.ended() >= Math.max(2 * limit, FEWEST_FAILURES) && sample.rate() < LOWER * beforeCut.rate();
            if (sample.ended() >= SAMPLE && LOWER * sample.rate() > beforeCut.rate()) {
                confirm();
            } else if (sample.ended() >= SAMPLE || isLower) {
                takeAsUsual(beforeCut);
            }
        } else if (sample.failed() >= FEWEST_FAILURES / 2.0 && exceedsUsual()) {
            // A refusal frees its actor at once, so refusals stay the majority until the limit is nearly right.
            boolean isWorthIt = now - trialBeganAt < LONGEST_SEARCH_SECONDS;
            if ((isWorthIt && sample.failedShare() > 0.5) || beforeCut.failsMoreThan(sample)) {
                cut(sample, limit);
            } else if (sample.failed() >= FEWEST_FAILURES || !isWorthIt) {
                takeAsUsual(sample.plus(beforeCut));
            }
        } else if (!exceedsUsual() && beforeCut.failsMoreThan(sample)) {
            confirm();
        } else if (sample.tried() >= 2 * SAMPLE) {
            takeAsUsual(sample.plus(beforeCut));
        }
    }

    private void confirm() {
        best = sample;
        usual = usual.failedShare() < sample.failedShare() ? sample : usual;
        harmless = limit;
        harmful = 0;
        stride = 1;
        probeAt = harm == Harm.FAILURES ? now : now + pause;
        enter(Phase.HOLD, limit);
    }

    private void probe(int maxReplicas) {
        int halfway = harmful == 0 ? Integer.MAX_VALUE : (limit + harmful + 1) / 2;
        enter(Phase.PROBE, Math.min(maxReplicas, Math.min(limit + stride, halfway)));
    }

    private void judgeProbe(int maxReplicas) {
        boolean hasRate = sample.ended() >= SAMPLE;
        boolean isSlower = harm == Harm.SLOWNESS && hasRate && sample.rate() < LOWER * best.rate();
        boolean isLongEnough = fullSeconds >= Math.max(SHORTEST_PROBE_SECONDS, 2 * beforeCut.messageSeconds());
        if (hasFailures(FEWEST_FAILURES / 2) || (isSlower && isLongEnough)) {
            takeProbeBack();
        } else if (isLongEnough && (hasRate || (harm == Harm.FAILURES && !exceedsUsual()))) {
            if (harm == Harm.FAILURES || sample.rate() > best.rate()) {
                best = sample;
                harmless = limit;
            }
            harmful = harmful > limit ? harmful : 0;
            stride *= 2;
            if (limit >= maxReplicas) {
                enter(Phase.OPEN, 0);
            } else {
                probe(maxReplicas);
            }
        }
    }

    private void takeProbeBack() {
        boolean isFound = limit == harmless + 1 || harm == Harm.SLOWNESS;
        harmful = limit;
        stride = 1;
        probeAt = isFound ? now + pause : now;
        pause = isFound ? Math.min(MEMORY_SECONDS, PAUSE_GROWTH * pause) : pause;
        enter(Phase.HOLD, harmless);
    }

    private void enter(Phase next, int actors) {
        phase = next;
        limit = actors;
        changedAt = now;
        sample = Progress.NONE;
        period = Progress.NONE;
        queuedBeforePeriod = 0;
        fullSeconds = 0;
    }

    /** The most actors that may be busy. */
    int actors() {
        return limit == 0 ? Integer.MAX_VALUE : limit;
    }

    Harm harm() {
        return harm;
    }

    /** The share of the messages that fail with any number of actors. */
    double usualFailures() {
        return usual.failedShare();
    }
}
