/**
 * Turns a policy's answer into a deployment's target: load, policy, factors, coverage, delay, bounds, in that order. Pure:
 * time comes in as monotonic microseconds. Read {@link io.swell.controller.decision.DeploymentScaler} first, then
 * {@link io.swell.controller.decision.Decider}, which makes one decision, and
 * {@link io.swell.controller.decision.TargetRule}, which lists what may override it. Internal.
 */
@NullMarked
package io.swell.controller.decision;

import org.jspecify.annotations.NullMarked;
