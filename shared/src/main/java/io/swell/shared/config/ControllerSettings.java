package io.swell.shared.config;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of the controller.
 *
 * @param controlLoopInterval least time between two cycles of an idle controller
 * @param evaluationInterval how often a deployment is evaluated without new data while time alone may change the
 *     decision
 * @param reportExpiry a process silent for longer counts as missing
 * @param decisionHistory decisions remembered per deployment
 * @param orderTimeout an order is repeated if its host has not reported the effect by then
 * @param startBackoffMin delay after a replica's first failed start
 * @param startBackoffMax longest delay between starts
 * @param maxStartFailures number of failed starts in a row that makes a deployment unhealthy
 * @param policyTimeLimit time limit of a custom policy for one decision
 * @param dispatcher configuration path of the dispatcher the controller runs on
 * @param startOneFirst whether a version that has never run starts one replica before the others
 */
@InternalApi
public record ControllerSettings(
        Duration controlLoopInterval,
        Duration evaluationInterval,
        Duration reportExpiry,
        int decisionHistory,
        Duration orderTimeout,
        Duration startBackoffMin,
        Duration startBackoffMax,
        int maxStartFailures,
        Duration policyTimeLimit,
        String dispatcher,
        boolean startOneFirst) {

    public ControllerSettings {
        new Require()
                .timer("control-loop-interval", controlLoopInterval)
                .timer("evaluation-interval", evaluationInterval)
                .timer("report-expiry", reportExpiry)
                .between(1, 1_000, "decision-history", decisionHistory)
                .timer("order-timeout", orderTimeout)
                .timer("start-backoff-min", startBackoffMin)
                .timer("start-backoff-max", startBackoffMax)
                .that(
                        startBackoffMax.compareTo(startBackoffMin) >= 0,
                        "start-backoff-max",
                        "must be at least start-backoff-min",
                        startBackoffMax,
                        "start-backoff-min")
                .atLeast(1, "max-start-failures", maxStartFailures)
                .timer("policy-time-limit", policyTimeLimit)
                .notBlank("dispatcher", dispatcher)
                .orThrow();
    }

    /** Reads the content of {@code swell.controller}; Akka reads the dispatcher in it. */
    static Optional<ControllerSettings> read(ConfigSection section) {
        section.permit("controller-dispatcher");
        section.permit("rehearsal"); // of older configurations; it has no effect
        return section.build(() -> new ControllerSettings(
                section.duration("control-loop-interval"),
                section.duration("evaluation-interval"),
                section.duration("report-expiry"),
                section.wholeNumber("decision-history"),
                section.duration("order-timeout"),
                section.duration("start-backoff-min"),
                section.duration("start-backoff-max"),
                section.wholeNumber("max-start-failures"),
                section.duration("policy-time-limit"),
                section.text("dispatcher"),
                section.read("start-one-first", ValueType.TRUTH)));
    }
}
