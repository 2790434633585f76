package io.swell.controller.autoscaling;

import com.typesafe.config.Config;
import io.swell.controller.autoscaling.adaptive.Facts;
import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.autoscaling.metric.MetricOverReplicas;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.MetricName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a policy sees of a deployment. */
public final class AutoscalingContext {

    private final String deployment;
    private final AutoscalingConfig config;
    private final int slots;
    private final Observation seen;
    private final double measured;
    private final double ongoing;
    private final int target;
    private final @Nullable Facts facts;

    /**
     * What a policy sees of one deployment.
     *
     * @param slots requests one replica serves at once
     * @param measured requests ongoing over the look-back window
     * @param ongoing the same, with an assumed load for processes that do not report
     */
    public AutoscalingContext(
            AutoscalingConfig config, int slots, Observation seen, double measured, double ongoing, int target) {
        this("", config, slots, seen, measured, ongoing, target, null);
    }

    private AutoscalingContext(
            String deployment,
            AutoscalingConfig config,
            int slots,
            Observation seen,
            double measured,
            double ongoing,
            int target,
            @Nullable Facts facts) {
        this.deployment = deployment;
        this.config = config;
        this.slots = slots;
        this.seen = seen;
        this.measured = measured;
        this.ongoing = ongoing;
        this.target = target;
        this.facts = facts;
    }

    /**
     * Creates a context for a test of a policy.
     *
     * @param target present target
     */
    public static AutoscalingContext of(DeploymentConfig deployment, Observation seen, int target) {
        return new AutoscalingContext(
                        deployment.autoscaling(),
                        deployment.maxOngoingRequests(),
                        seen,
                        seen.ongoing(),
                        seen.ongoing(),
                        target)
                .named(deployment.id().name());
    }

    AutoscalingContext with(Facts known) {
        return new AutoscalingContext(deployment, config, slots, seen, measured, ongoing, target, known);
    }

    /** The same for a deployment of this name. */
    public AutoscalingContext named(String name) {
        return new AutoscalingContext(name, config, slots, seen, measured, ongoing, target, facts);
    }

    /** They travel with the context, so that {@code adaptive} also gets them inside a custom policy. */
    Facts facts() {
        return facts == null ? Facts.ofSlots(slots) : facts;
    }

    /** The deployment's name; empty in a context that a test has constructed without one. */
    public String deployment() {
        return deployment;
    }

    /** The deployment's {@code autoscaling.policy-config}; empty if it has none. {@code swell apply} can change it between two decisions. */
    public Config policyConfig() {
        return config.policyConfig();
    }

    public AutoscalingConfig config() {
        return config;
    }

    /** Requests one replica serves at once: {@code max-ongoing-requests}, or with {@code auto} the most that it can take. */
    public int slots() {
        return slots;
    }

    /** Monotonic time of the controller's process. */
    public long nowMicros() {
        return seen.nowMicros();
    }

    /** Queued and running requests over the look-back window, with an assumed load for processes that do not report. */
    public double ongoing() {
        return ongoing;
    }

    /**
     * Difference between {@link #ongoing} and the measured number of requests: the load that is assumed for processes
     * that do not report.
     */
    public double assumedChange() {
        return ongoing - measured;
    }

    /** Requests waiting at handles right now. */
    public double liveQueued() {
        return seen.queued();
    }

    /** Requests waiting or running right now. */
    public double liveOngoing() {
        return seen.ongoing();
    }

    /** Cumulative integral of {@link #liveOngoing} over the cluster, in request-microseconds. It is corrected for stalls, warm-ups and chains of calls. */
    public long integralMicros() {
        return seen.integralMicros();
    }

    /** Requests counted since this controller started. */
    public RequestCounts counts() {
        return seen.counts();
    }

    /**
     * The newest values that running replicas recorded under this name; empty if none did, which is not the same as 0.
     * Only custom policies see it; they are asked again when it changes.
     *
     * @throws IllegalArgumentException if the name is not a legal one
     */
    public Optional<MetricOverReplicas> metric(String name) {
        Optional<MetricOverReplicas> recorded = seen.metrics().metric(name);
        if (recorded.isEmpty()) {
            MetricName.require(name);
        }
        return recorded;
    }

    /** Replicas observed to run. */
    public int running() {
        return seen.running();
    }

    /** The present target. */
    public int target() {
        return target;
    }
}
