package io.swell.controller.autoscaling;

import io.swell.controller.account.LoadAccount;
import io.swell.controller.autoscaling.adaptive.AdaptiveSizing;
import io.swell.controller.autoscaling.adaptive.Interval;
import io.swell.controller.autoscaling.adaptive.PresentNeed;
import io.swell.shared.config.AutoscalingConfig;
import org.jspecify.annotations.Nullable;

/**
 * The policy {@code adaptive}, which chooses replicas so that few requests wait longer than {@code slo.wait}. It tells
 * {@link AdaptiveSizing} what happened since the previous evaluation. It evaluates when a report brings news, at most five times a
 * second, and shortly after the next report was due if none came.
 */
final class AdaptivePolicy implements WatchingPolicy, RememberingPolicy {

    private static final long SHORTEST_INTERVAL_MICROS = 200_000;
    private static final long LONGEST_INTERVAL_MICROS = 1_500_000;

    /** Time without load is passed on in steps of this length, up to what the sizing remembers. */
    private static final double IDLE_STEP_SECONDS = 5;

    private static final double LONGEST_IDLE_SECONDS = 3_600;

    /** Null unless the slots are measured. */
    private @Nullable PresentNeed presentNeed;

    /** Null outside of a controller. */
    private @Nullable LoadAccount account;

    /** Whether CPU use or measured slots have changed the load that the sizing knows. */
    private boolean isWeighted;

    private @Nullable AdaptiveSizing sizing;
    private @Nullable AutoscalingConfig config;
    private int slots;
    private int wanted;
    private long seenMicros;
    private long seenIntegral;
    private long seenArrivals;
    private long seenEnds;
    private long seenLate;
    private double seenQueued;
    private double seenOngoing;
    private long dueMicros = Long.MIN_VALUE;

    /** A saved state that waits for the first evaluation, which has the settings. */
    private byte @Nullable [] restored;

    private boolean hasLearned;

    /** What the sizing wants. More are wanted while measured slots have yet to grow. */
    private int sized = Integer.MAX_VALUE;

    @Override
    public void watch(AutoscalingContext context) {
        AdaptiveSizing its = sizing;
        if (its == null || slots != unit(context) || !context.config().equals(config)) {
            begin(context);
        } else if (!hasNews(context)) {
            return;
        } else if (context.nowMicros() - seenMicros < SHORTEST_INTERVAL_MICROS) {
            dueMicros = seenMicros + SHORTEST_INTERVAL_MICROS;
        } else {
            observe(its, context);
            remember(context);
        }
    }

    void weighBy(LoadAccount known) {
        account = known;
    }

    private int unit(AutoscalingContext context) {
        return account == null ? context.slots() : account.config().first();
    }

    void nodeStart(double seconds, boolean isWaiting) {
        if (sizing != null) {
            sizing.nodeStart(seconds, isWaiting);
        }
    }

    int lastingReplicas() {
        return wanted > sized ? sized : Integer.MAX_VALUE;
    }

    String breach() {
        return sizing == null ? "" : sizing.breach();
    }

    private static AdaptiveSizing sizing(AutoscalingConfig config, int slots, int target) {
        return new AdaptiveSizing(waitSeconds(config), config.slo().violations(), slots, config.maxReplicas(), target);
    }

    /** The first evaluation only reads where the counters stand. */
    private void begin(AutoscalingContext context) {
        config = context.config();
        slots = unit(context);
        sizing = sizing(config, slots, 1);
        if (restored != null && sizing.restore(restored)) {
            sizing.continueFrom(Math.max(1, context.target()));
        } else {
            sizing = sizing(config, slots, context.target());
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
                || context.liveOngoing() != seenOngoing;
    }

    private void observe(AdaptiveSizing its, AutoscalingContext context) {
        double seconds = (context.nowMicros() - seenMicros) / 1e6;
        if (isIdle()) {
            seconds = Math.min(seconds, LONGEST_IDLE_SECONDS);
            for (; seconds > IDLE_STEP_SECONDS; seconds -= IDLE_STEP_SECONDS) {
                Interval idle = new Interval(IDLE_STEP_SECONDS, 0, 0, 0, 0, 0, 0, context.running(), false);
                its.observe(idle);
                steerHeadroom(idle, context.config());
            }
        }
        double ongoing = Math.max(0, (context.integralMicros() - seenIntegral) / 1e6 / seconds);
        double waiting = Math.min(ongoing, (seenQueued + context.liveQueued()) / 2);
        double ended = (double) (context.counts().ends() - seenEnds);
        Interval real = new Interval(
                seconds,
                waiting,
                ongoing - waiting,
                (double) (context.counts().arrivals() - seenArrivals),
                ended,
                (double) (context.counts().lateWaits() - seenLate),
                context.liveQueued(),
                context.running(),
                context.target() > context.running());
        steerHeadroom(real, context.config());
        Interval interval = account == null ? real : WeightedLoad.of(real, account);
        isWeighted |= interval.weight() != 1 || interval.running() > real.running() + slots / 2.0;
        sized = its.observe(interval);
        wanted = Math.max(sized, Math.min(context.config().maxReplicas(), atPresentSlots(real)));
        hasLearned = true;
    }

    /** The sizing plans for an hour, and so with the slots that a replica can get. But no call must wait for slots that are still untried. */
    private int atPresentSlots(Interval real) {
        if (account == null || !account.config().isMeasured()) {
            return 0;
        }
        presentNeed = presentNeed == null ? new PresentNeed() : presentNeed;
        return presentNeed.observe(
                real.withAtMost(account.capacity().present()),
                account.capacity().proven(),
                account.capacity().reach());
    }

    /** Late calls are divided between slots and CPUs by where calls wait. */
    private void steerHeadroom(Interval real, AutoscalingConfig scaling) {
        if (account != null) {
            double forCpu = account.capacity().use().waitingForCpu();
            double ofCpu = forCpu > 0 ? forCpu / (forCpu + real.waiting()) : 0;
            account.headroom()
                    .observe(
                            real.seconds(),
                            real.ended(),
                            real.late(),
                            ofCpu,
                            scaling.slo().violations());
        }
    }

    private static double waitSeconds(AutoscalingConfig config) {
        return config.slo().longestWait().orElseThrow().toNanos() / 1e9;
    }

    /** No request is ongoing and no replica can be removed: nothing needs another evaluation until load arrives. */
    private boolean isIdle() {
        return dueMicros == Long.MAX_VALUE;
    }

    private void remember(AutoscalingContext context) {
        seenMicros = context.nowMicros();
        seenIntegral = context.integralMicros();
        seenArrivals = context.counts().arrivals();
        seenEnds = context.counts().ends();
        seenLate = context.counts().lateWaits();
        seenQueued = context.liveQueued();
        seenOngoing = context.liveOngoing();
        boolean becomesIdle = wanted <= Math.max(1, context.config().minReplicas()) && seenOngoing == 0;
        dueMicros = becomesIdle ? Long.MAX_VALUE : seenMicros + LONGEST_INTERVAL_MICROS;
    }

    /** Without ongoing requests the last replica is removed after the delay for the step to zero. */
    @Override
    public double desiredReplicas(AutoscalingContext context) {
        boolean toZero =
                wanted <= 1 && context.liveOngoing() == 0 && context.config().minReplicas() == 0;
        return toZero ? 0 : Math.max(0, wanted + context.assumedChange() / context.slots());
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
        return sizing.save();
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
        return dueMicros;
    }

    @Override
    public String followed() {
        AdaptiveSizing its = sizing;
        if (its == null || config == null) {
            return "";
        }
        return its.sentence(
                isWeighted,
                (wanted > sized ? ", with more replicas until more slots have proved themselves" : "")
                        + (wanted >= config.maxReplicas() ? ", at max-replicas" : ""));
    }
}
