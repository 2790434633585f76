/**
 * Policies: how many replicas a deployment should have for its load. Read {@link
 * io.swell.controller.autoscaling.AutoscalingPolicy} first. What becomes of a policy's
 * answer is decided in {@code io.swell.controller.decision}. Pure: no Akka, no clock, no log.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.controller.autoscaling;

import org.jspecify.annotations.NullMarked;
