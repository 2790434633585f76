package io.swell.controller.autoscaling;

import io.swell.controller.autoscaling.panic.BucketWindow;
import io.swell.controller.autoscaling.panic.PanicDecider;
import io.swell.controller.autoscaling.panic.PanicSettings;
import io.swell.controller.autoscaling.panic.SecondMeans;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.PanicWindowConfig;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Knative's policy: follows the mean load of a long window, and of a short window while load jumps ("panic"). It is evaluated every
 * two seconds.
 */
final class PanicWindowPolicy implements WatchingPolicy {

    private static final long SECOND_MICROS = 1_000_000;
    private static final long TICK_MICROS = 2 * SECOND_MICROS;

    private final SecondMeans seconds = new SecondMeans();
    private @Nullable Windows windows;
    private int wanted;
    private long dueMicros = Long.MIN_VALUE;
    private long nextTickMicros = Long.MIN_VALUE;

    /** The windows and the decider of one configuration. */
    private static final class Windows implements SecondMeans.Sink {

        final AutoscalingConfig config;
        final long stableMicros;
        final BucketWindow stable;
        final BucketWindow panic;
        final PanicDecider decider;
        double stableMean;
        double panicMean;

        Windows(AutoscalingConfig config, long nowMicros, int current) {
            PanicWindowConfig settings = config.panicWindow();
            this.config = config;
            this.stableMicros = TimeUnit.MICROSECONDS.convert(settings.stableWindow());
            this.stable = new BucketWindow(stableMicros, SECOND_MICROS);
            this.panic = new BucketWindow(TimeUnit.MICROSECONDS.convert(settings.panicWindow()), SECOND_MICROS);
            this.decider = new PanicDecider(
                    new PanicSettings(
                            config.targetOngoingRequests(),
                            settings.panicThreshold(),
                            settings.maxScaleUpRate(),
                            settings.maxScaleDownRate(),
                            stableMicros,
                            TimeUnit.MICROSECONDS.convert(settings.scaleDownDelay()),
                            1),
                    nowMicros,
                    current);
            decider.seed(nowMicros, current);
        }

        @Override
        public void accept(long endMicros, double mean) {
            stable.record(endMicros, mean);
            panic.record(endMicros, mean);
        }

        int decide(long nowMicros, int running, int target) {
            if (stable.isEmpty(nowMicros)) {
                return target;
            }
            stableMean = stable.mean(nowMicros);
            panicMean = panic.mean(nowMicros);
            return decider.decide(nowMicros, running, target, stableMean, panicMean, true);
        }
    }

    @Override
    public void watch(AutoscalingContext context) {
        long nowMicros = context.nowMicros();
        Windows its = windowsFor(context);
        seconds.observe(nowMicros, context.integralMicros(), context.liveOngoing(), its.stableMicros, its);
        if (nowMicros < nextTickMicros) {
            dueMicros = nextTickMicros; // the next tick must see what has happened since the last one
            return;
        }
        wanted = its.decide(nowMicros, context.running(), context.target());
        nextTickMicros = nowMicros - Math.floorMod(nowMicros, TICK_MICROS) + TICK_MICROS;
        boolean isQuiet = wanted <= context.config().minReplicas() && context.liveOngoing() == 0 && its.stableMean == 0;
        dueMicros = isQuiet ? Long.MAX_VALUE : nextTickMicros;
    }

    /**
     * Changed settings start with empty windows. A target above one replica then counts as a panic, so that no replica
     * is removed.
     */
    private Windows windowsFor(AutoscalingContext context) {
        Windows its = windows;
        if (its == null || !its.config.equals(context.config())) {
            its = new Windows(context.config(), context.nowMicros(), context.target());
            windows = its;
            wanted = context.target();
            nextTickMicros = Long.MIN_VALUE;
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
        Windows its = windows;
        if (its == null) {
            return "";
        }
        PanicWindowConfig settings = its.config.panicWindow();
        return String.format(
                Locale.ROOT,
                "%.1f requests over %d s, %.1f over %d s%s",
                its.stableMean,
                settings.stableWindow().toSeconds(),
                its.panicMean,
                settings.panicWindow().toSeconds(),
                its.decider.isPanicking() ? "; in a panic no replica is removed, see panic-threshold" : "");
    }
}
