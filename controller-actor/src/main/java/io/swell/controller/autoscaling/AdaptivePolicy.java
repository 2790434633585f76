package io.swell.controller.autoscaling;

import io.swell.controller.autoscaling.adaptive.ActorSizing;
import io.swell.controller.autoscaling.adaptive.AdaptiveSizing;
import io.swell.controller.autoscaling.adaptive.BatchSizing;
import io.swell.controller.autoscaling.adaptive.Facts;
import io.swell.controller.autoscaling.adaptive.Hold;
import io.swell.controller.autoscaling.adaptive.Interval;
import io.swell.controller.autoscaling.adaptive.Interval.Pace;
import io.swell.controller.autoscaling.adaptive.Nouns;
import io.swell.controller.autoscaling.adaptive.StandingQueue;
import io.swell.controller.load.WholeReplicas;
import io.swell.controller.load.account.ChainLoad;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.ActorWindows;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.Fullness;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.controller.load.slots.SlotLimit;
import io.swell.controller.load.slots.Slowdown;
import io.swell.shared.config.AutoscalingConfig;
import org.jspecify.annotations.Nullable;

/**
 * The policy {@code adaptive}, which chooses replicas so that few requests wait longer than {@code slo.wait}. It tells
 * {@link AdaptiveSizing} what happened since the previous evaluation. It evaluates when a report brings news, at most five times a
 * second, and shortly after the next report was due if none came.
 *
 * <p>Actors with windows follow {@link ActorSizing} instead, at each report. The forecast then only says how many of them get nodes, and how
 * many must run ahead of the load since they compute, start slowly or reserve much. Other replicas that start quickly keep the forecast,
 * and get those of {@link ActorSizing} for a queue, but no nodes for them. The nodes for a batch follow {@link BatchSizing}, and those for senders that wait follow {@link StandingQueue}.
 *
 * <p>From zero replicas, it starts as many as the rate needs at the cost that it last measured, or one if no request has ever run.
 */
final class AdaptivePolicy implements WatchingPolicy, RememberingPolicy, PolicyOutlook {

    private static final long SHORTEST_INTERVAL_MICROS = 200_000;
    private static final long LONGEST_INTERVAL_MICROS = 1_500_000;

    /** After a time without load, the news are taken to be of the last so many seconds. */
    private static final double NEWS_SECONDS = 5;

    /** The reserve covers what measured slots lack of their reach beyond this share. */
    private static final double NEARLY = 0.8;

    /** Swell's own work on the threads of actors that only wait. */
    private static final double NEGLIGIBLE_REPLICAS = 0.1;

    /** Replicas for unproven slots stay until their throughput is measured. Their removal then shows whether calls wait for a lock. */
    private final Hold bridging = new Hold(20);

    private final StandingQueue standing = new StandingQueue();

    /** As of the latest {@link #watch}. */
    private Facts facts = Facts.ofSlots(1);

    private @Nullable AdaptiveSizing sizing;
    /** Null unless the replicas have windows, or start quickly and have had a queue. */
    private @Nullable ActorSizing actors;

    /** Null unless a batch is under way or has just ended, or nodes are tried for a standing queue. */
    private @Nullable BatchSizing batch;

    private boolean hasWindows;
    private IdleTerms idleTerms = IdleTerms.NONE;

    /** Of the forecast's replicas, those that must run beside the actors for the open messages. */
    private int aheadOfLoad;

    private boolean countsLate = true;
    private int minReplicas;
    private boolean sharesCpu;
    private int maxReplicas;
    private int wanted;
    private boolean isBridging;
    private long seenMicros;
    private long seenIntegral;
    private long seenArrivals;
    private long seenEnds;
    private long seenAnswers;
    private long seenLate;
    private double seenHeld;
    private double seenQueued;
    private double seenOngoing;
    private long dueMicros = Long.MIN_VALUE;

    /** A saved state that waits for the first evaluation, which has the settings. */
    private byte @Nullable [] restored;

    private boolean hasLearned;

    /** In the latest interval. A short call is rarely ongoing at the instant of a report. */
    private boolean hadArrivals;

    /** No request is ongoing and no replica can be removed: the sizing needs no evaluation until load arrives. */
    private boolean isIdle;

    /** What the sizing wants. More are wanted while measured slots have yet to grow. */
    private int sized = Integer.MAX_VALUE;

    @Override
    public void watch(AutoscalingContext context) {
        facts = context.facts();
        idleTerms = IdleTerms.of(context.config(), 0);
        forecast(context);
        if (hasWindows != account().calls().haveWindows()) {
            hasWindows = !hasWindows;
            actors = hasWindows ? new ActorSizing(context.target(), context.nowMicros()) : null;
        }
        if (actors == null && mayStartReplicasForQueue(context.config())) {
            actors = new ActorSizing(1, context.nowMicros());
        }
        if (actors != null) {
            actors.observe(context.config(), facts, batch != null && batch.isReleasing());
            aheadOfLoad = areLight() && account().capacity() instanceof ActorWindows windows
                    ? WholeReplicas.up(windows.cpuPart() * sized - NEGLIGIBLE_REPLICAS)
                    : wanted;
            isBridging |= !hasWindows && actors.actors() > Math.max(1, sized);
        }
    }

    private boolean areLight() {
        return actors != null && actors.startsQuickly() && facts.hosts().areActorsLight();
    }

    private boolean mayStartReplicasForQueue(AutoscalingConfig config) {
        return !account().hasBacklog()
                && account().config().kind() != SlotConfig.Kind.SERVER
                && facts.replicaStartSeconds() > 0
                && facts.replicaStartSeconds() <= waitSeconds(config)
                && account().hasQueue();
    }

    private void forecast(AutoscalingContext context) {
        AdaptiveSizing its = sizing;
        boolean hasNewBound = maxReplicas != context.config().maxReplicas();
        maxReplicas = context.config().maxReplicas();
        minReplicas = context.config().minReplicas();
        sharesCpu = context.config().overlays().shareWhenQuiet()
                && account().config().cpu() > 0
                && account().config().kind() != SlotConfig.Kind.SERVER;
        if (its == null) {
            begin(context);
        } else if (!hasNewBound && !hasNews(context)) {
            return;
        } else if (context.nowMicros() - seenMicros < SHORTEST_INTERVAL_MICROS) {
            dueMicros = seenMicros + SHORTEST_INTERVAL_MICROS;
        } else {
            observe(its, context);
            remember(context);
        }
    }

    private LoadAccount account() {
        return facts.account();
    }

    /** Nothing measures the waits of a scale target. */
    void setQueue(QueueFacts queue) {
        countsLate = queue.kind() != QueueFacts.Kind.SCALE_TARGET;
    }

    @Override
    public int lastingReplicas() {
        if (batch != null && sizesBatches()) {
            return Math.max(sized, batch.withNodes());
        }
        return isBridging || hasWindows ? sized : Integer.MAX_VALUE;
    }

    @Override
    public int forOpenMessages() {
        return actors == null ? 0 : actors.needed();
    }

    @Override
    public boolean startsActorsAtOnce() {
        return hasWindows && actors != null && actors.startsQuickly();
    }

    @Override
    public int mostBusyActors() {
        return actors != null && account().calls().areOfRouters()
                ? actors.mostBusy(Math.max(aheadOfLoad, forBatch()))
                : 0;
    }

    @Override
    public double replicasOfCpu() {
        return account().capacity() instanceof ActorWindows windows
                ? Math.max(windows.cpuPart() * sized, batch == null ? 0 : batch.units())
                : Double.POSITIVE_INFINITY;
    }

    @Override
    public boolean hasBatch() {
        return sizing != null && sizing.hasSingleBatch();
    }

    private boolean sizesBatches() {
        return sizing != null && sizing.leavesOutBatches();
    }

    @Override
    public double shareForBatch() {
        return batch == null ? 0 : batch.share();
    }

    private int forBatch() {
        return batch != null && sizesBatches() ? batch.replicas() : 0;
    }

    @Override
    public int beyondMaximum() {
        return sizing != null && !isIdle && sizing.needed() > maxReplicas ? sizing.needed() : 0;
    }

    @Override
    public double burstRate() {
        return sizing == null ? 0 : sizing.burstRate();
    }

    @Override
    public String breach() {
        AdaptiveSizing its = sizing;
        return its == null || its.breach().isEmpty() ? "" : its.breach() + cure(its);
    }

    String lateShare() {
        return sizing == null ? "" : sizing.lateShare();
    }

    /** The settings that would have met the goal. Replicas that wait for a burst must keep their CPUs too. */
    private String cure(AdaptiveSizing its) {
        int replicas = its.replicasForGoal().orElse(0);
        if (replicas == 0 || account().bottleneck().isTested()) {
            return "";
        } else if (replicas > maxReplicas) {
            return "; its peaks need max-replicas = " + replicas;
        } else if (replicas > minReplicas) {
            return "; its peaks need min-replicas = " + replicas + (sharesCpu ? " and share-when-quiet = false" : "");
        }
        return sharesCpu ? "; it has enough replicas, and share-when-quiet = false reserves their CPUs" : "";
    }

    private static AdaptiveSizing sizing(AutoscalingConfig config, int slots, int target) {
        return new AdaptiveSizing(waitSeconds(config), config.slo().violations(), slots, config.maxReplicas(), target);
    }

    /** The first evaluation only reads where the counters stand. */
    private void begin(AutoscalingContext context) {
        sizing = sizing(context.config(), account().config().first(), context.target());
        if (restored != null && sizing.restore(restored)) {
            sizing.continueFrom(context.target());
            account().headroom().restore(sizing.restoredHeadroom());
        }
        restored = null;
        hasLearned = false;
        wanted = context.target();
        sized = wanted;
        remember(context);
    }

    /** Between two reports the controller only knows the old values. */
    private boolean hasNews(AutoscalingContext context) {
        return context.nowMicros() >= dueMicros
                || context.counts().arrivals() != seenArrivals
                || context.counts().ends() != seenEnds
                || context.liveOngoing() != seenOngoing
                || account().chain().held().arrivals() > seenHeld
                || (isIdle && hasBackgroundWork());
    }

    private boolean hasBackgroundWork() {
        return account().fullness(0).busyReplicas() > 0.5;
    }

    private void observe(AdaptiveSizing its, AutoscalingContext context) {
        double allowed = context.config().slo().violations();
        its.configure(waitSeconds(context.config()), allowed, account().config().first(), maxReplicas);
        its.keepAfterPeak((double) context.config().keepAfterPeak().toSeconds());
        double seconds = (context.nowMicros() - seenMicros) / 1e6;
        if (isIdle && seconds > NEWS_SECONDS) {
            observe(
                    its,
                    new Interval(seconds - NEWS_SECONDS, 0, 0, 0, 0, 0, 0, 1, context.running(), false, Pace.USUAL),
                    0,
                    allowed);
            seconds = NEWS_SECONDS;
        }
        if (!account().isCatchingUp()) {
            Interval interval = interval(context, seconds);
            observe(its, interval, (int) context.liveOngoing(), allowed);
            sizeBatch(its, interval, context);
        }
        wanted = Math.max(sized, forUnprovenSlots(its, context));
        isBridging = wanted > sized || (isBridging && context.target() > sized);
        hadArrivals = context.counts().arrivals() > seenArrivals;
        hasLearned = true;
    }

    private void observe(AdaptiveSizing its, Interval interval, int open, double allowed) {
        sized = its.observe(interval, open, facts);
        // Late calls are divided between slots and CPUs by where calls wait.
        // An overload or a full pool says nothing about CPUs.
        CallUse use = account().capacity().use();
        double queued = (seenQueued + interval.queued()) / 2;
        double forCpu = queued > interval.slots() * interval.busy() || use.poolSlots() > 0 ? 0 : use.waitingForCpu();
        double ofCpu = forCpu > 0 ? forCpu / (forCpu + queued) : 0;
        double late = its.isLatenessIncurable() ? 0 : interval.late();
        account().headroom().observe(interval.seconds(), interval.ended(), late, ofCpu, allowed);
    }

    private void sizeBatch(AdaptiveSizing its, Interval interval, AutoscalingContext context) {
        double tried = standing.observe(interval, (int) context.liveOngoing(), facts, its.nodeStartSeconds());
        if (!its.hasBatch() && tried == 0) {
            batch = null;
            return;
        }
        // Light actors with windows share a node however slowly they start, so their number says nothing about the CPU
        // that they have.
        boolean areLight = hasWindows ? facts.hosts().areActorsLight() : areLight();
        double part = areLight ? cpuPart(interval) : 1;
        BatchSizing.Situation situation = new BatchSizing.Situation(
                waitSeconds(context.config()),
                maxReplicas,
                part * its.load(),
                part * sized,
                areLight,
                actors == null ? 1 : actors.slots(),
                actors != null && actors.startsQuickly(),
                account().queueAge().oldestSeconds(context.nowMicros()),
                tried);
        batch = batch == null ? new BatchSizing(situation) : batch;
        batch.observe(interval, facts, its, situation);
    }

    /** The share of the full replicas that their CPU use alone would fill. */
    private double cpuPart(Interval interval) {
        if (account().capacity() instanceof ActorWindows windows) {
            return windows.cpuPart();
        }
        double byCpu =
                account().calls().busyByCpu(interval.calls(), account().config().cpu());
        return byCpu == 0 ? 0 : byCpu / Math.max(byCpu, interval.busy());
    }

    private Interval interval(AutoscalingContext context, double seconds) {
        double ongoing = (ownIntegral(context) - seenIntegral) / 1e6 / seconds;
        ChainLoad chain = account().chain();
        double calls = chain.own(Math.max(0, ongoing - (seenQueued + context.liveQueued()) / 2));
        Fullness full = account().fullness(calls);
        if (account().config().isMeasured()) { // more are an error of the means
            calls = Math.min(calls, (double) account().capacity().present() * context.running());
        }
        return new Interval(
                seconds,
                (double) (context.counts().arrivals() - seenArrivals),
                ended(context),
                (double) (judgedLate(context) - seenLate),
                chain.isHeldUp() ? 0 : context.liveQueued() * full.curableShare(),
                calls - account().capacity().use().waitingForCpu(),
                full.busyReplicas(),
                full.callsPerReplica(),
                context.running(),
                context.target() > context.running(),
                pace(context));
    }

    /** A router's messages time out before an actor has them. Counted as ended, they would make the others look cheap. */
    private double ended(AutoscalingContext context) {
        long ended = context.counts().ends() - seenEnds;
        long failed = ended - (context.counts().answers() - seenAnswers);
        return (double) ended
                - (account().calls().areOfRouters()
                        ? (double) failed * account().outcomes().timeoutShare()
                        : 0);
    }

    private long judgedLate(AutoscalingContext context) {
        return context.counts().lateWaits() - account().firstWaits().late();
    }

    /** Without the corrections for a chain, which this policy makes to the rate and the queue instead. */
    private long ownIntegral(AutoscalingContext context) {
        return context.integralMicros() - account().chain().addedMicros();
    }

    private Pace pace(AutoscalingContext context) {
        if (account().isStalled()
                || (account().areMostActorsSick() && context.counts().ends() == seenEnds)) {
            return Pace.STALLED;
        }
        if (account().chain().isHeldUp()) {
            return Pace.HELD_UP;
        }
        if (account().capacity().isContended()
                || (account().capacity().limit() == SlotLimit.HEAP
                        && account().capacity().reach() <= account().config().first())) {
            return Pace.CONTENDED;
        }
        if (account().cold().areUnderWay()) {
            return Pace.WARMING;
        }
        return account().capacity().areAllWaitingOnPurpose() ? Pace.ON_PURPOSE : Pace.USUAL;
    }

    /** The sizing plans with the slots that a replica can get. But no call must wait for slots that are still untried. */
    private int forUnprovenSlots(AdaptiveSizing its, AutoscalingContext context) {
        int proven = account().capacity().proven();
        int needed = proven >= NEARLY * account().capacity().reach()
                ? 0
                : WholeReplicas.up((double) its.concurrency() / proven);
        bridging.add(needed, context.nowMicros() / 1e6);
        if (account().slowdown() == Slowdown.CPU) {
            return 0; // neither slots nor replicas on the same nodes would help
        }
        int most = facts.awaitsNode() ? context.running() + 1 : Math.max(needed, context.target());
        return Math.min(bridging.highest(), Math.min(most, maxReplicas));
    }

    private static double waitSeconds(AutoscalingConfig config) {
        return config.slo().longestWait().orElseThrow().toNanos() / 1e9;
    }

    private void remember(AutoscalingContext context) {
        seenMicros = context.nowMicros();
        seenIntegral = ownIntegral(context);
        seenHeld = account().chain().held().arrivals();
        seenArrivals = context.counts().arrivals();
        seenEnds = context.counts().ends();
        seenAnswers = context.counts().answers();
        seenLate = judgedLate(context);
        seenQueued = context.liveQueued();
        seenOngoing = context.liveOngoing();
        isIdle = wanted <= Math.max(1, context.config().minReplicas())
                && seenOngoing == 0
                && batch == null
                && !hasBackgroundWork()
                && !account().chain().isAwaited();
        boolean awaitsZero = hadArrivals && minReplicas == 0;
        dueMicros = isIdle && !awaitsZero ? Long.MAX_VALUE : seenMicros + LONGEST_INTERVAL_MICROS;
    }

    /** Without requests, the last replica is removed after the delay for the step to zero. */
    @Override
    public double desiredReplicas(AutoscalingContext context) {
        // Actors beyond those that fill the nodes of a batch would find no room.
        int forOpen = actors == null || shareForBatch() > 0 ? 0 : actors.actors();
        int replicas = Math.max(forBatch(), actors == null ? wanted : Math.max(forOpen, aheadOfLoad));
        boolean toZero = replicas <= 1
                && context.liveOngoing() == 0
                && !hadArrivals
                && !account().chain().isAwaited()
                && context.config().minReplicas() == 0;
        return toZero ? 0 : Math.max(0, replicas + context.assumedChange() / context.slots());
    }

    @Override
    public boolean sizesColdStart() {
        return true;
    }

    @Override
    public byte @Nullable [] state() {
        if (sizing == null || !hasLearned) {
            return null;
        }
        hasLearned = false;
        return sizing.save(account().headroom().factor());
    }

    @Override
    public boolean fits(byte[] state, AutoscalingConfig configNow, int slotsNow) {
        return sizing(configNow, slotsNow, 1).restore(state);
    }

    /** The time since it was saved is ignored, since clocks differ. */
    @Override
    public void restore(byte[] state) {
        restored = state;
        sizing = null;
    }

    @Override
    public long dueMicros() {
        return actors == null ? dueMicros : Math.min(dueMicros, actors.dueMicros());
    }

    @Override
    public String followed() {
        AdaptiveSizing its = sizing;
        return its == null
                ? ""
                : sum() + (followsOpenMessages() ? "" : "; " + its.startTime()) + "; "
                        + (countsLate ? its.lateShare() : "waits are not measured");
    }

    private boolean followsOpenMessages() {
        return actors != null && actors.actors() >= aheadOfLoad + (hasWindows ? 0 : 1);
    }

    /** Its number, and how it arrives at it; empty before the first one. */
    String sum() {
        AdaptiveSizing its = sizing;
        if (its == null) {
            return "";
        }
        if (batch != null && !batch.words().isEmpty()) {
            return Nouns.of(account()).in(batch.words())
                    + SUM
                    + (sizesBatches() ? "beside them, " + its.sum(unit()) : "replicas are kept for the next batch");
        }
        if (actors != null && followsOpenMessages()) {
            return Nouns.of(account())
                    .in(actors.result(maxReplicas, idleTerms.keepsAll(counts())) + staying() + SUM + actors.sum());
        }
        int proven = account().capacity().proven();
        boolean hasActors = account().calls().areOfRouters();
        String unit = unit();
        String result = hasActors || (hasWindows && aheadOfLoad < wanted)
                ? resultForActors(its)
                : its.result("the load", account().config().kind() == SlotConfig.Kind.SERVER ? "node" : "replica");
        return result
                + (wanted > sized
                        ? ", and " + wanted + " until more than " + proven
                                + (proven == 1 ? " slot has proved itself" : " slots have proved themselves")
                        : "")
                + staying()
                + SUM
                + its.sum(unit)
                + (isIdle && seenArrivals > 0 ? ", as of the last " + unit : "");
    }

    private String unit() {
        return account().calls().areOfRouters() ? "message" : account().hasBacklog() ? "job" : "request";
    }

    private ActorCounts counts() {
        return account().calls().states().counts();
    }

    /** Empty unless there are actors that only stay since their stop would free nothing. */
    private String staying() {
        int needed = Math.max(
                Math.max(minReplicas, Math.max(aheadOfLoad, forBatch())), actors == null ? wanted : actors.needed());
        return idleTerms.keepsAll(counts()) && counts().all() > Math.max(needed, idleTerms.floor(counts()))
                ? "; idle actors stay, unless keep-after-peak is set"
                : "";
    }

    private String resultForActors(AdaptiveSizing its) {
        if (aheadOfLoad < wanted) {
            return Nouns.of(account()).in("the CPU time of its messages needs " + aheadOfLoad + " actors");
        }
        return its.result(its.work("message"), "actor");
    }
}
