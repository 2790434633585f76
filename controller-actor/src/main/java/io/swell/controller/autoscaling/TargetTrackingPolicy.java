package io.swell.controller.autoscaling;

import io.swell.controller.autoscaling.tracking.Proposal;
import io.swell.controller.autoscaling.tracking.ScalingRules;
import io.swell.controller.autoscaling.tracking.ScalingRules.Select;
import io.swell.controller.autoscaling.tracking.ScalingRules.Step;
import io.swell.controller.autoscaling.tracking.ScalingRules.Unit;
import io.swell.controller.autoscaling.tracking.Tolerance;
import io.swell.controller.autoscaling.tracking.TrackedScale;
import io.swell.controller.load.WholeReplicas;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.ScalingSpeedConfig;
import io.swell.shared.config.TargetTrackingConfig;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The policy of Kubernetes' HorizontalPodAutoscaler, with ongoing requests as an external metric. It compares the mean load of each
 * sync period with its target, with a tolerance, a memory of earlier recommendations and rate limits.
 */
final class TargetTrackingPolicy implements WatchingPolicy {

    private @Nullable Tracker tracker;
    private int wanted;
    private double mean;
    private int proposed;
    private boolean isSynced;
    private int lastTarget;
    private long watchedMicros;
    private long syncedMicros;
    private long syncedIntegral;
    private long dueMicros = Long.MIN_VALUE;
    private long nextSyncMicros = Long.MIN_VALUE;

    /** The settings of one configuration. */
    private record Tracker(AutoscalingConfig config, long syncMicros, Tolerance tolerance, TrackedScale scale) {

        static Tracker of(AutoscalingConfig config) {
            TargetTrackingConfig settings = config.targetTracking();
            return new Tracker(
                    config,
                    TimeUnit.MICROSECONDS.convert(settings.syncPeriod()),
                    new Tolerance(
                            settings.scaleDown().tolerance(), settings.scaleUp().tolerance()),
                    new TrackedScale(
                            rules(settings.scaleUp()),
                            rules(settings.scaleDown()),
                            config.minReplicas(),
                            config.maxReplicas()));
        }

        private static ScalingRules rules(ScalingSpeedConfig speed) {
            return new ScalingRules(
                    Select.valueOf(speed.select().name()),
                    TimeUnit.MICROSECONDS.convert(speed.stabilizationWindow()),
                    speed.steps().stream().map(Tracker::step).toList());
        }

        private static Step step(ScalingSpeedConfig.Step step) {
            return new Step(
                    step.replicas().isPresent() ? Unit.REPLICAS : Unit.PERCENT,
                    step.replicas().orElseGet(() -> step.percent().orElseThrow()),
                    TimeUnit.MICROSECONDS.convert(step.period()));
        }

        /** Between the bounds, as recommendations are remembered. */
        int propose(double load, int current) {
            int wanted = current == 0
                    ? WholeReplicas.up(load / config.targetOngoingRequests())
                    : Proposal.averageValue(load, config.targetOngoingRequests(), current, tolerance);
            return Math.max(config.minReplicas(), Math.min(config.maxReplicas(), wanted));
        }
    }

    @Override
    public void watch(AutoscalingContext context) {
        Tracker its = trackerFor(context);
        long nowMicros = context.nowMicros();
        noteChange(its, context);
        if (nowMicros < nextSyncMicros) {
            dueMicros = nextSyncMicros; // the next sync must see what has happened since the last one
            return;
        }
        long passed = nowMicros - syncedMicros;
        if (passed <= 2 * its.syncMicros) {
            mean = Math.max(0, (context.integralMicros() - syncedIntegral) / (double) Math.max(1, passed));
            proposed = its.propose(mean, context.target());
            wanted = its.scale.advise(nowMicros, context.target(), proposed);
            isSynced = true;
        }
        begin(context, its);
    }

    /** A changed target counts from the time of the evaluation that wanted it. */
    private void noteChange(Tracker its, AutoscalingContext context) {
        its.scale.changed(watchedMicros, context.target() - lastTarget);
        lastTarget = context.target();
        watchedMicros = context.nowMicros();
    }

    /**
     * Starts the next sync period. After a long silence nothing else happens, since the mean would not describe the
     * present load.
     */
    private void begin(AutoscalingContext context, Tracker its) {
        syncedMicros = context.nowMicros();
        syncedIntegral = context.integralMicros();
        nextSyncMicros = syncedMicros + its.syncMicros;
        boolean isQuiet = wanted <= its.config.minReplicas() && context.liveOngoing() == 0 && mean == 0;
        dueMicros = isQuiet ? Long.MAX_VALUE : nextSyncMicros;
    }

    /** Changed settings start with the present target as their only recommendation. */
    private Tracker trackerFor(AutoscalingContext context) {
        Tracker its = tracker;
        if (its == null || !its.config.equals(context.config())) {
            its = Tracker.of(context.config());
            its.scale.seed(context.nowMicros(), context.target());
            tracker = its;
            wanted = context.target();
            lastTarget = context.target();
            watchedMicros = context.nowMicros();
            begin(context, its);
        }
        return its;
    }

    @Override
    public double desiredReplicas(AutoscalingContext context) {
        return Math.max(0, wanted + context.assumedChange() / context.config().targetOngoingRequests());
    }

    @Override
    public long dueMicros() {
        return dueMicros;
    }

    @Override
    public String followed() {
        Tracker its = tracker;
        if (its == null || !isSynced) {
            return "the first sync-period has not ended";
        }
        return String.format(
                Locale.ROOT,
                "%.1f requests over %d s need %d%s",
                mean,
                its.config.targetTracking().syncPeriod().toSeconds(),
                proposed,
                limit(its));
    }

    private String limit(Tracker its) {
        return switch (its.scale.outcome()) {
            case AS_PROPOSED ->
                wanted == proposed ? bound(its.config) : "; held at " + wanted + " by stabilization-window";
            case AT_MAXIMUM -> "; limited by max-replicas";
            case AT_MINIMUM -> "; limited by min-replicas";
            case UP_LIMIT -> "; limited to " + wanted + " by scale-up.policies";
            case DOWN_LIMIT -> "; limited to " + wanted + " by scale-down.policies";
        };
    }

    private String bound(AutoscalingConfig config) {
        int needed = WholeReplicas.up(mean / config.targetOngoingRequests());
        if (needed > config.maxReplicas()) {
            return "; limited by max-replicas";
        }
        return needed < config.minReplicas() ? "; raised by min-replicas" : "";
    }
}
