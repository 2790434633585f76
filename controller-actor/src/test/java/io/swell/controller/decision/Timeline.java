package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.Observations;
import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.autoscaling.PolicyLimit;
import io.swell.controller.status.DecisionText;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.id.DeploymentId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Plays a deployment step by step: {@code at(12).demand(20).running(4).holds(4)}. {@code demand} sets the average of
 * the look-back window; {@code load} sets the ongoing requests from that moment on, which the real window averages.
 */
final class Timeline {

    static final DeploymentId ID = new DeploymentId("summarizer");

    private final DeploymentScaler state;
    private long nowMicros;
    private long integralMicros;
    private double load;
    private double demand = Double.NaN;
    private int running = -1;
    private Coverage coverage = Coverage.complete(10);

    private Timeline(DeploymentScaler state) {
        this.state = state;
    }

    static Timeline of(AutoscalingConfig config) {
        return of(config, AutoscalingPolicy.named(config.policy()));
    }

    static Timeline of(AutoscalingConfig config, AutoscalingPolicy policy) {
        return new Timeline(scaler(config, Declared.SLOTS, policy, 1_000_000, 100));
    }

    /** A deployment without a controller, whose policy has no time limit. */
    static DeploymentScaler scaler(
            AutoscalingConfig config, int slots, AutoscalingPolicy policy, long intervalMicros, int history) {
        return new DeploymentScaler(
                ID,
                DecisionRules.of(config, slots, intervalMicros),
                new PolicyInUse(policy, PolicyLimit.NONE),
                history);
    }

    /** With a time limit for the policy. */
    static Timeline of(AutoscalingConfig config, AutoscalingPolicy policy, PolicyLimit limit) {
        return new Timeline(new DeploymentScaler(
                ID, DecisionRules.of(config, Declared.SLOTS, 1_000_000), new PolicyInUse(policy, limit), 100));
    }

    Timeline at(double seconds) {
        long next = Math.round(seconds * 1e6);
        integralMicros += Math.round(load * (next - nowMicros));
        nowMicros = next;
        demand = Double.NaN;
        return this;
    }

    Timeline demand(double windowSays) {
        demand = windowSays;
        return this;
    }

    Timeline load(double ongoing) {
        load = ongoing;
        return this;
    }

    /** The number of running replicas from now on. By default it follows the target. */
    Timeline running(int replicas) {
        running = replicas;
        return this;
    }

    Timeline heard(Coverage from) {
        coverage = from;
        return this;
    }

    Timeline adopts(int target) {
        state.adopt(target);
        return this;
    }

    Timeline declares(Declared changed) {
        state.reconfigure(changed.config(), Declared.SLOTS, nowMicros);
        return this;
    }

    /** The time of day at this moment. By default a timeline begins with the year 1970. */
    Timeline beginsAt(String instant) {
        state.wallTime(Instant.parse(instant).toEpochMilli(), nowMicros);
        return this;
    }

    Timeline ordered(@Nullable ScalingOrder order) {
        state.order(order, nowMicros);
        return this;
    }

    Timeline holds(int target) {
        assertThat(decide().changesTarget()).isFalse();
        assertThat(state.target()).isEqualTo(target);
        return this;
    }

    Timeline holds(int target, DecisionReason reason) {
        holds(target);
        return because(reason);
    }

    Timeline scalesTo(int target) {
        assertThat(decide().changesTarget()).isTrue();
        assertThat(state.target()).isEqualTo(target);
        return this;
    }

    Timeline scalesTo(int target, DecisionReason reason) {
        scalesTo(target);
        return because(reason);
    }

    Timeline because(DecisionReason reason) {
        assertThat(state.explain().reason()).isEqualTo(reason);
        return this;
    }

    Timeline says(String sentence) {
        assertThat(DecisionText.of(state.explain())).isEqualTo(sentence);
        return this;
    }

    Timeline due(double seconds) {
        assertThat(state.dueMicros()).isEqualTo(Math.round(seconds * 1e6));
        return this;
    }

    Timeline settled() {
        assertThat(state.dueMicros()).isEqualTo(Long.MAX_VALUE);
        return this;
    }

    DeploymentScaler state() {
        return state;
    }

    Decision decide() {
        boolean told = !Double.isNaN(demand);
        double ongoing = told ? demand : load;
        int runs = running >= 0 ? running : state.target();
        Observation seen = Observations.uncounted(nowMicros, 0, ongoing, integralMicros, runs, coverage);
        return told ? state.decide(seen, demand) : state.decide(seen);
    }
}
