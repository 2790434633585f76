package io.swell.controller.decision;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.shared.id.DeploymentId;

/**
 * The state of a policy, to be saved for the next controller.
 *
 * @param policy its name: a class, or one of {@link AutoscalingPolicy#names()}
 */
public record PolicyState(DeploymentId deployment, String policy, byte[] bytes) {}
