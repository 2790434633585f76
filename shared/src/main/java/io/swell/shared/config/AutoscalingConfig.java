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
import org.jspecify.annotations.Nullable;

/**
 * The autoscaling settings of a deployment.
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
 * @param more all further settings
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
        @JsonUnwrapped MoreSettings more) {

    /** Name of the default policy if {@code slo.wait} is set. */
    public static final String ADAPTIVE = "adaptive";

    /** Name of the default policy otherwise. */
    public static final String ONGOING_REQUESTS = "ongoing-requests";

    /** As in {@code reference.conf}. */
    private static final int DEFAULT_MAXIMUM = 100;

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
            MoreSettings.DEFAULT);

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
        return maxReplicas != DEFAULT_MAXIMUM || more.keys.isDefaultMaximumWritten();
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
                more);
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
                MoreSettings.read(section)));
    }

    /**
     * The further keys of {@code autoscaling}. A new component of {@link AutoscalingConfig} would need another constructor for
     * existing programs. This class has no public constructor, so it can grow.
     */
    public static final class MoreSettings {

        /** The values of {@code reference.conf}. */
        public static final MoreSettings DEFAULT =
                new MoreSettings(new Keys(OptionalInt.empty(), Map.of(), Duration.ofMinutes(3), false, false, false));

        /** An applied configuration saves each component under its name with hyphens, which must be its key. */
        private record Keys(
                OptionalInt maxConnections,
                Map<String, Object> policyConfig,
                Duration keepAfterPeak,
                @JsonIgnore boolean isKeepWritten,
                @JsonIgnore boolean isOneWritten,
                @JsonIgnore boolean isDefaultMaximumWritten) {
            Keys {
                new Require()
                        .atLeast(1, "max-connections", maxConnections.orElse(1))
                        .notNegative("keep-after-peak", keepAfterPeak)
                        .orThrow();
            }
        }

        @JsonUnwrapped
        private final Keys keys;

        private final Config policyConfig;

        private MoreSettings(Keys keys) {
            this.keys = keys;
            this.policyConfig = keys.policyConfig().isEmpty()
                    ? ConfigFactory.empty()
                    : ConfigValueFactory.fromMap(keys.policyConfig(), "policy-config")
                            .toConfig();
        }

        static MoreSettings read(ConfigSection autoscaling) {
            Duration keep = autoscaling.duration("keep-after-peak");
            return new MoreSettings(new Keys(
                    autoscaling.optionalWholeNumber("max-connections"),
                    autoscaling.section("policy-config").freeForm().unwrapped(),
                    keep,
                    !autoscaling.isFromReference("keep-after-peak") || !keep.equals(DEFAULT.keepAfterPeak()),
                    !autoscaling.isFromReference("min-replicas")
                            && autoscaling.wholeNumber("min-replicas") == 1
                            && autoscaling.wholeNumber("max-replicas") > 1,
                    !autoscaling.isFromReference("max-replicas")
                            && autoscaling.wholeNumber("max-replicas") == DEFAULT_MAXIMUM));
        }

        /** The settings of a custom policy. */
        public Config policyConfig() {
            return policyConfig;
        }

        /** How long the policy {@code adaptive} keeps the replicas that a peak has needed. */
        public Duration keepAfterPeak() {
            return keys.keepAfterPeak();
        }

        /** Whether the user has written {@code keep-after-peak}. Otherwise actors that start quickly go sooner. */
        public boolean hasWrittenKeepAfterPeak() {
            return keys.isKeepWritten();
        }

        /** Whether the user has written {@code min-replicas = 1}, and allows more. Otherwise a router's actors run on two nodes where they can. */
        public boolean hasWrittenMinimumOfOne() {
            return keys.isOneWritten();
        }

        /** The connections to databases that all nodes of the deployment may open together. */
        public OptionalInt maxConnections() {
            return keys.maxConnections();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof MoreSettings more && keys.equals(more.keys);
        }

        @Override
        public int hashCode() {
            return keys.hashCode();
        }

        @Override
        public String toString() {
            return keys.toString();
        }
    }
}
