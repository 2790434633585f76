/**
 * The policy {@code adaptive}: sizes a deployment so that at most a promised share of requests waits too long. Start with
 * {@link io.swell.controller.autoscaling.adaptive.AdaptiveSizing}. Internal.
 */
@NullMarked
package io.swell.controller.autoscaling.adaptive;

import org.jspecify.annotations.NullMarked;
