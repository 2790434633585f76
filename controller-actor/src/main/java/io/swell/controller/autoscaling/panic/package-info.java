/**
 * Sizes by a long and a short window, as Knative's autoscaler does. While load jumps ("panic"), no replica is removed.
 * Pure: no Akka, no clock; times are monotonic microseconds. Read {@link
 * io.swell.controller.autoscaling.panic.PanicDecider} first. Internal.
 */
@NullMarked
package io.swell.controller.autoscaling.panic;

import org.jspecify.annotations.NullMarked;
