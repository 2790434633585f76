/**
 * Adds up the metrics that replicas record, for custom policies. Pure: no Akka, no clock. Read {@link
 * io.swell.controller.autoscaling.metric.CustomMetrics} first.
 *
 * <p>Only the types that docs/reference/api.md lists are API; the others are internal.
 */
@NullMarked
package io.swell.controller.autoscaling.metric;

import org.jspecify.annotations.NullMarked;
