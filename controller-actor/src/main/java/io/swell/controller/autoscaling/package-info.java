/**
 * Policies: how many replicas a deployment should have for its load. Custom policies import this package, so its public
 * types keep their names. Read {@link io.swell.controller.autoscaling.AutoscalingPolicy} first. What becomes of a policy's
 * answer is decided in {@code io.swell.controller.decision}. Pure: no Akka, no clock, no log.
 */
@NullMarked
package io.swell.controller.autoscaling;

import org.jspecify.annotations.NullMarked;
