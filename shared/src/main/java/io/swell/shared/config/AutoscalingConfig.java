package io.swell.shared.config;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The autoscaling settings of a deployment. An applied configuration saves each component under its name with hyphens, which must be
 * its key.
 *
 * @param minReplicas lower bound; 0 lets an idle deployment have no replica
 * @param initialReplicas target at first deployment; empty for the lower bound
 * @param maxReplicas upper bound
 * @param targetOngoingRequests queued and running requests per replica to aim for
 * @param lookBackPeriod over which load is averaged
 * @param upscaleDelay how long more replicas must be wanted before they are added
 * @param downscaleDelay how long fewer replicas must be wanted before they are removed
 * @param downscaleToZeroDelay the same for the last replica; empty for {@code downscaleDelay}
 * @param upscalingFactor share of the missing replicas that is added at once
 * @param downscalingFactor share of the surplus replicas that is removed at once
 * @param policy name of the policy, or of a custom class
 * @param slo promised waiting time
 * @param panicWindow settings of the policy of that name
 * @param targetTracking settings of the policy of that name
 * @param overlays {@code schedule}, {@code recommend-only}, {@code fallback} and {@code stop-at-bottleneck}, which override decisions
 * @param downscaleToRecentPeak whether a downscale goes no further than to the most replicas wanted within its delay
 * @param backlog settings for workers and scale targets
 * @param maxConnections to databases, which all nodes of the deployment may open together
 * @param policyConfig the settings of a custom policy
 * @param keepAfterPeak how long the policy {@code adaptive} keeps the replicas that a peak has needed
 * @param hasWrittenKeepAfterPeak whether the user has written {@code keep-after-peak}. Otherwise actors that start quickly go sooner
 * @param hasWrittenMinimumOfOne whether the user has written {@code min-replicas = 1}, and allows more. Otherwise a router's actors run on
 *     two nodes where they can
 * @param hasWrittenDefaultMaximum whether the user has written {@code max-replicas} with its default value
 */
public record AutoscalingConfig(
        int minReplicas,
        OptionalInt initialReplicas,
        int maxReplicas,
        double targetOngoingRequests,
        Duration lookBackPeriod,
        Duration upscaleDelay,
        Duration downscaleDelay,
        Optional<Duration> downscaleToZeroDelay,
        double upscalingFactor,
        double downscalingFactor,
        AggregationFunction aggregationFunction,
        String policy,
        ServiceLevelConfig slo,
        PanicWindowConfig panicWindow,
        TargetTrackingConfig targetTracking,
        @JsonUnwrapped OverlayConfig overlays,
        boolean downscaleToRecentPeak,
        BacklogConfig backlog,
        OptionalInt maxConnections,
        Config policyConfig,
        Duration keepAfterPeak,
        @JsonIgnore boolean hasWrittenKeepAfterPeak,
        @JsonIgnore boolean hasWrittenMinimumOfOne,
        @JsonIgnore boolean hasWrittenDefaultMaximum) {

    /** Name of the default policy if {@code slo.wait} is set. */
    public static final String ADAPTIVE = "adaptive";

    /** Name of the default policy otherwise. */
    public static final String ONGOING_REQUESTS = "ongoing-requests";

    /** As in {@code reference.conf}. */
    private static final int DEFAULT_MAXIMUM = 100;

    /** The value of {@code keep-after-peak} in {@code reference.conf}. */
    public static final Duration DEFAULT_KEEP_AFTER_PEAK = Duration.ofMinutes(3);

    /** Replaces settings that cannot be read while the rest of the deployment is checked; never returned. */
    static final AutoscalingConfig STAND_IN = new AutoscalingConfig(
            1,
            OptionalInt.empty(),
            1,
            1,
            Duration.ofSeconds(1),
            Duration.ZERO,
            Duration.ZERO,
            Optional.empty(),
            1,
            1,
            AggregationFunction.MEAN,
            "policy",
            ServiceLevelConfig.NONE,
            PanicWindowConfig.DEFAULT,
            TargetTrackingConfig.DEFAULT,
            OverlayConfig.NONE,
            false,
            BacklogConfig.DEFAULT,
            OptionalInt.empty(),
            ConfigFactory.empty(),
            DEFAULT_KEEP_AFTER_PEAK,
            /* hasWrittenKeepAfterPeak= */ false,
            /* hasWrittenMinimumOfOne= */ false,
            /* hasWrittenDefaultMaximum= */ false);

    public AutoscalingConfig {
        int initial = initialReplicas.orElse(minReplicas);
        Require require = new Require()
                .atLeast(0, "min-replicas", minReplicas)
                .that(
                        initialReplicas.isEmpty() || (initial >= minReplicas && initial <= maxReplicas),
                        "initial-replicas",
                        "must be from min-replicas to max-replicas",
                        initial,
                        "min-replicas",
                        "max-replicas")
                .that(
                        maxReplicas >= Math.max(1, minReplicas),
                        "max-replicas",
                        "must be at least 1 and not below min-replicas",
                        maxReplicas,
                        "min-replicas")
                .positive("target-ongoing-requests", targetOngoingRequests)
                .period("look-back-period", lookBackPeriod)
                .notNegative("upscale-delay", upscaleDelay)
                .notNegative("downscale-delay", downscaleDelay)
                .notNegative("downscale-to-zero-delay", downscaleToZeroDelay.orElse(Duration.ZERO))
                .positive("upscaling-factor", upscalingFactor)
                .positive("downscaling-factor", downscalingFactor)
                .atLeast(1, "max-connections", maxConnections.orElse(1))
                .notNegative("keep-after-peak", keepAfterPeak)
                .notBlank("policy", policy)
                .that(
                        !policy.equals(ADAPTIVE) || slo.longestWait().isPresent(),
                        "slo.wait",
                        "must be set for the policy " + ADAPTIVE,
                        "null",
                        "policy");
        overlays.within(minReplicas, maxReplicas, require).orThrow();
    }

    /** Requests that wait longer count as late; empty if none are counted. */
    public Optional<Duration> sloWait() {
        return slo.longestWait();
    }

    /** Whether the user has chosen {@code max-replicas}, or a fixed number of replicas. */
    public boolean hasWrittenMaximum() {
        return maxReplicas != DEFAULT_MAXIMUM || hasWrittenDefaultMaximum;
    }

    /** The same with another policy. */
    public AutoscalingConfig withPolicy(String name) {
        return with(name, slo, overlays, downscaleToRecentPeak);
    }

    /** The same with another promised waiting time. */
    public AutoscalingConfig withSlo(ServiceLevelConfig promise) {
        return with(policy, promise, overlays, downscaleToRecentPeak);
    }

    /** The same with other overlays. */
    public AutoscalingConfig withOverlays(OverlayConfig others) {
        return with(policy, slo, others, downscaleToRecentPeak);
    }

    /** The same with or without {@code downscale-to-recent-peak}. */
    public AutoscalingConfig withDownscaleToRecentPeak(boolean toRecentPeak) {
        return with(policy, slo, overlays, toRecentPeak);
    }

    private AutoscalingConfig with(
            String name, ServiceLevelConfig promise, OverlayConfig others, boolean toRecentPeak) {
        return new AutoscalingConfig(
                minReplicas,
                initialReplicas,
                maxReplicas,
                targetOngoingRequests,
                lookBackPeriod,
                upscaleDelay,
                downscaleDelay,
                downscaleToZeroDelay,
                upscalingFactor,
                downscalingFactor,
                aggregationFunction,
                name,
                promise,
                panicWindow,
                targetTracking,
                others,
                toRecentPeak,
                backlog,
                maxConnections,
                policyConfig,
                keepAfterPeak,
                hasWrittenKeepAfterPeak,
                hasWrittenMinimumOfOne,
                hasWrittenDefaultMaximum);
    }

    /** The default policy: {@code backlog} if it has a time to drain, {@code adaptive} if a waiting time is promised. */
    private static String usual(Optional<ServiceLevelConfig> slo, Optional<BacklogConfig> backlog) {
        if (backlog.flatMap(BacklogConfig::drainWithin).isPresent()) {
            return BacklogConfig.POLICY;
        }
        return slo.flatMap(ServiceLevelConfig::longestWait).isPresent() ? ADAPTIVE : ONGOING_REQUESTS;
    }

    /** Reads the content of {@code autoscaling}. */
    static Optional<AutoscalingConfig> read(ConfigSection section) {
        Optional<ServiceLevelConfig> slo = ServiceLevelConfig.read(section.section("slo"));
        PanicWindowConfig panic =
                section.part(PanicWindowConfig.read(section.section("panic-window")), PanicWindowConfig.DEFAULT);
        TargetTrackingConfig tracking = section.part(
                TargetTrackingConfig.read(section.section("target-tracking")), TargetTrackingConfig.DEFAULT);
        OverlayConfig overlays = section.part(OverlayConfig.read(section), OverlayConfig.NONE);
        Optional<BacklogConfig> backlog = BacklogConfig.read(section.section("backlog"));
        return section.build(() -> new AutoscalingConfig(
                section.wholeNumber("min-replicas"),
                section.optionalWholeNumber("initial-replicas"),
                section.wholeNumber("max-replicas"),
                section.number("target-ongoing-requests"),
                section.duration("look-back-period"),
                section.duration("upscale-delay"),
                section.duration("downscale-delay"),
                section.optionalDuration("downscale-to-zero-delay"),
                section.number("upscaling-factor"),
                section.number("downscaling-factor"),
                section.read("aggregation-function", AggregationFunction.TYPE),
                section.optional("policy", ValueType.TEXT).orElseGet(() -> usual(slo, backlog)),
                section.part(slo, ServiceLevelConfig.STAND_IN),
                panic,
                tracking,
                overlays,
                section.read("downscale-to-recent-peak", ValueType.TRUTH),
                section.part(backlog, BacklogConfig.DEFAULT),
                section.optionalWholeNumber("max-connections"),
                policyConfig(section),
                section.duration("keep-after-peak"),
                !section.isFromReference("keep-after-peak")
                        || !section.duration("keep-after-peak").equals(DEFAULT_KEEP_AFTER_PEAK),
                !section.isFromReference("min-replicas")
                        && section.wholeNumber("min-replicas") == 1
                        && section.wholeNumber("max-replicas") > 1,
                !section.isFromReference("max-replicas") && section.wholeNumber("max-replicas") == DEFAULT_MAXIMUM));
    }

    /** Only the values, so that a deployment does not keep the origins and comments of its file. */
    private static Config policyConfig(ConfigSection autoscaling) {
        Map<String, Object> values =
                autoscaling.section("policy-config").freeForm().unwrapped();
        return values.isEmpty()
                ? ConfigFactory.empty()
                : ConfigValueFactory.fromMap(values, "policy-config").toConfig();
    }
}
