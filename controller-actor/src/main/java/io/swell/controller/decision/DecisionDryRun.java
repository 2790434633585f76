package io.swell.controller.decision;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.autoscaling.PolicyLimit;
import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.autoscaling.metric.RecordedMetrics;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What the controller would decide for one deployment, step by step and without a cluster: a {@link DeploymentScaler}
 * gets these numbers as if a single process had reported them.
 */
public final class DecisionDryRun {

    private static final Coverage ALL_REPORT = Coverage.complete(1);

    /** The controller's default {@code control-loop-interval}. */
    private static final long SHORTEST_PAUSE_MICROS = 100_000;

    /** Between two steps; more than a day of one a second. */
    private static final int MOST_EVALUATIONS = 100_000;

    private record Counts(long arrivals, long ends, long lateWaits) implements RequestCounts {}

    private final DeploymentScaler state;
    private @Nullable Step last;
    private double integral;
    private double load;
    private long lastMicros;
    private int lastRunning = Integer.MAX_VALUE;
    private boolean wasStarting;
    private OptionalLong orderedMicros = OptionalLong.empty();

    public DecisionDryRun(DeploymentConfig deployment) {
        this(
                deployment.id(),
                deployment.autoscaling(),
                deployment.maxOngoingRequests(),
                AutoscalingPolicy.named(deployment.autoscaling().policy()));
    }

    /**
     * With a policy given as an object.
     *
     * @param slots requests one replica serves at once
     */
    public DecisionDryRun(DeploymentId id, AutoscalingConfig config, int slots, AutoscalingPolicy policy) {
        this.state = new DeploymentScaler(
                id, DecisionRules.of(config, slots, 1_000_000), new PolicyInUse(policy, PolicyLimit.NONE), 0);
    }

    /**
     * One line of input.
     *
     * @param at seconds; not before the last step
     * @param ongoing requests, averaged over the look-back period; also the load until the next step
     * @param load requests ongoing from now until the next step, which the look-back window averages; if there is no
     *     {@code ongoing}
     * @param queued requests waiting at handles
     * @param running replicas that run; empty: as many as the target was before this step
     * @param target target before this step; empty: as the last step decided
     */
    public record Step(
            double at,
            OptionalDouble ongoing,
            OptionalDouble load,
            double queued,
            OptionalInt running,
            OptionalInt target) {}

    /**
     * Makes the decisions that are due before a step, with the load of the last one, as the controller's timer would. None are
     * made if the step has a target, since that says what happened meanwhile.
     */
    public void catchUp(Step next) {
        @Nullable Step held = last;
        if (held == null || next.target().isPresent()) {
            return;
        }
        long until = Math.round(next.at() * 1e6);
        for (int i = 0; i < MOST_EVALUATIONS; i++) {
            long due = Math.max(state.dueMicros(), lastMicros + SHORTEST_PAUSE_MICROS);
            if (due >= until) {
                return;
            }
            decide(new Step(
                    due / 1e6, held.ongoing(), held.load(), held.queued(), held.running(), OptionalInt.empty()));
        }
    }

    /** Decides as the controller would, and remembers it for the next step. */
    public Decision decide(Step step) {
        long now = Math.round(step.at() * 1e6);
        integral += load * (now - lastMicros);
        last = step;
        load = step.ongoing().orElseGet(() -> step.load().orElseThrow());
        step.target().ifPresent(state::adopt);
        int running = step.running().orElse(state.target());
        timeStart(running, now);
        lastMicros = now;
        boolean needsRate = state.config().policy().equals(AutoscalingConfig.ADAPTIVE);
        long requests = Math.round(integral / 1e6); // of one second each
        Observation seen = new Observation(
                now,
                step.queued(),
                load,
                Math.round(integral),
                running,
                ALL_REPORT,
                needsRate ? new Counts(requests, requests, 0) : RequestCounts.NONE,
                RecordedMetrics.NONE);
        if (step.ongoing().isPresent()) {
            state.sample(now, Math.round(integral));
            state.decide(seen, load);
        } else {
            state.decide(seen);
        }
        return state.explain();
    }

    /** There is no fleet, so the first replica of each growth is timed here. It became ready halfway between two steps. */
    private void timeStart(int running, long now) {
        if (state.target() <= lastRunning) {
            orderedMicros = OptionalLong.empty();
        } else if (!wasStarting) {
            orderedMicros = OptionalLong.of(lastMicros);
        }
        if (running > lastRunning && orderedMicros.isPresent()) {
            state.observeStart(Duration.ofNanos(1_000 * ((lastMicros + now) / 2 - orderedMicros.getAsLong())));
            orderedMicros = OptionalLong.empty();
        }
        wasStarting = state.target() > running;
        lastRunning = running;
    }

    DeploymentScaler state() {
        return state;
    }
}
