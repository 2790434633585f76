package io.swell.shared.config;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.typesafe.config.ConfigRenderOptions;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The configuration of one deployment.
 *
 * @param handler class name of the handler's factory; empty when the handler is registered in code
 * @param handlerConfig HOCON for the factory, as text
 * @param maxOngoingRequests most requests that a replica serves at once; with {@code measuresSlots}, the upper bound
 * @param maxQueuedRequests most requests that wait at a handle; -1 for no limit
 * @param resources that each replica needs of its host
 * @param gracefulShutdownTimeout how long a draining replica may take to finish its requests
 * @param abandonedRequestTimeout a replica is replaced if a request runs for so long after its caller has given up;
 *     empty for never
 * @param routing retries, hedging and outliers
 * @param autoscaling a fixed number of replicas is an equal minimum and maximum
 * @param hosted false for a scale target, of which Swell only decides the size
 * @param drainAwaitsCalls whether a downscale or update lets each call run until its own timeout; false if the user has set
 *     {@code graceful-shutdown-timeout} or {@code longest-job}
 * @param measuresSlots whether {@code max-ongoing-requests} is {@code auto}
 * @param dedicatedNodes whether its replicas share no node with other deployments
 * @param hasDefaultSlots whether the user has not written {@code max-ongoing-requests}; a router's actor then has a window
 */
public record DeploymentConfig(
        DeploymentId id,
        String handler,
        String handlerConfig,
        int maxOngoingRequests,
        int maxQueuedRequests,
        ResourceAmounts resources,
        Duration gracefulShutdownTimeout,
        Optional<Duration> abandonedRequestTimeout,
        @JsonUnwrapped RoutingConfig routing,
        AutoscalingConfig autoscaling,
        boolean hosted,
        @JsonIgnore boolean drainAwaitsCalls,
        @JsonIgnore boolean measuresSlots,
        boolean dedicatedNodes,
        @JsonIgnore boolean hasDefaultSlots) {

    private static final int DEFAULT_SLOTS = 5;

    /** Empty for {@code auto}. */
    private static final ValueType<OptionalInt> SLOTS = new ValueType<>(
            "must be a whole number or auto",
            OptionalInt.of(1),
            value -> String.valueOf(value.unwrapped()).strip().equalsIgnoreCase("auto")
                    ? OptionalInt.empty()
                    : OptionalInt.of(ValueType.WHOLE_NUMBER.parse().apply(value)));

    public DeploymentConfig {
        Require rules = new Require()
                .atLeast(1, "max-ongoing-requests", maxOngoingRequests)
                .that(
                        maxQueuedRequests == -1 || maxQueuedRequests >= 1,
                        "max-queued-requests",
                        "must be -1 or at least 1",
                        maxQueuedRequests)
                .timerOrZero("graceful-shutdown-timeout", gracefulShutdownTimeout);
        abandonedRequestTimeout.ifPresent(limit -> rules.timer("abandoned-request-timeout", limit));
        routing.batch()
                .maxSize()
                .ifPresent(size -> rules.that(
                        maxOngoingRequests >= size,
                        "max-ongoing-requests",
                        "must be at least batch.max-size (" + size + "), or no batch can fill",
                        maxOngoingRequests,
                        "batch.max-size"));
        if (resources.hasServer()) {
            ServerDeployments.check(rules, hosted, routing, autoscaling);
        }
        rules.that(
                        !measuresSlots || routing.batch().maxSize().isEmpty(),
                        "max-ongoing-requests",
                        "must be a number beside batch.max-size, such as twice that size",
                        "auto",
                        "batch.max-size")
                .that(
                        !measuresSlots || hosted,
                        "max-ongoing-requests",
                        "must be a number for a scale target, whose CPU use Swell cannot see",
                        "auto",
                        "hosted")
                .orThrow();
    }

    /** Whether it stands for a web or gRPC server of the program, whose requests pass no handle. */
    public boolean isServer() {
        return resources.hasServer();
    }

    /** The same for another deployment. */
    DeploymentConfig named(DeploymentId other) {
        return new DeploymentConfig(
                other,
                handler,
                handlerConfig,
                maxOngoingRequests,
                maxQueuedRequests,
                resources,
                gracefulShutdownTimeout,
                abandonedRequestTimeout,
                routing,
                autoscaling,
                hosted,
                drainAwaitsCalls,
                measuresSlots,
                dedicatedNodes,
                hasDefaultSlots);
    }

    /** The same with another policy. */
    public DeploymentConfig withPolicy(String name) {
        return with(autoscaling.withPolicy(name));
    }

    /** The same with other autoscaling. */
    public DeploymentConfig with(AutoscalingConfig other) {
        return new DeploymentConfig(
                id,
                handler,
                handlerConfig,
                maxOngoingRequests,
                maxQueuedRequests,
                resources,
                gracefulShutdownTimeout,
                abandonedRequestTimeout,
                routing,
                other,
                hosted,
                drainAwaitsCalls,
                measuresSlots,
                dedicatedNodes,
                hasDefaultSlots);
    }

    /**
     * Reads the content of one deployment. A fixed number, {@code replicas}, was converted to the bounds of {@code
     * autoscaling} before.
     */
    static Optional<DeploymentConfig> read(DeploymentId id, ConfigSection section) {
        section.require(section.wholeNumber("replicas") >= 1, "replicas", "must be at least 1");
        ResourceAmounts resources = section.part(
                        ResourceAmounts.read(section.section("resources"), Map.of()), ResourceAmounts.NONE)
                .withServer(section.read("server", ValueType.TRUTH));
        AutoscalingConfig autoscaling =
                section.part(AutoscalingConfig.read(section.section("autoscaling")), AutoscalingConfig.STAND_IN);
        RoutingConfig routing = section.part(RoutingConfig.read(section), RoutingConfig.DEFAULT);
        Duration grace = section.duration("graceful-shutdown-timeout");
        // The value counts too, since a user's library may have a reference.conf of its own.
        boolean isGraceUnset = section.isFromReference("graceful-shutdown-timeout") && grace.equals(LongestJob.DEFAULT);
        OptionalInt slots = section.read("max-ongoing-requests", SLOTS);
        int bound = section.wholeNumber("max-auto-requests");
        section.require(bound >= 1, "max-auto-requests", "must be at least 1");
        return section.build(() -> new DeploymentConfig(
                id,
                section.text("handler"),
                section.section("handler-config").freeForm().render(ConfigRenderOptions.concise()),
                slots.orElse(Math.max(1, bound)),
                section.wholeNumber("max-queued-requests"),
                resources,
                grace,
                section.optionalDuration("abandoned-request-timeout"),
                routing,
                autoscaling,
                section.read("hosted", ValueType.TRUTH),
                isGraceUnset,
                slots.isEmpty(),
                section.read("dedicated-nodes", ValueType.TRUTH),
                section.isFromReference("max-ongoing-requests") && slots.orElse(0) == DEFAULT_SLOTS));
    }
}
