/**
 * Turns a policy's answer into a deployment's target: load, policy, factors, coverage, delay, bounds, in that order. Pure:
 * time comes in as monotonic microseconds. Read {@link io.swell.controller.scaling.DeploymentScaler} first, then
 * {@link io.swell.controller.scaling.Decider}, which makes one decision.
 */
@NullMarked
package io.swell.controller.scaling;

import org.jspecify.annotations.NullMarked;
