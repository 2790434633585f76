/**
 * Adds up the metrics that replicas record, for custom policies. Pure: no Akka, no clock. Read {@link
 * io.swell.controller.autoscaling.metric.CustomMetrics} first.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.controller.autoscaling.metric;

import org.jspecify.annotations.NullMarked;
