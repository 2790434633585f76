/**
 * Internal. Decides which replicas start where, and which go. Read {@link io.swell.controller.fleet.planning.DeploymentReconciler} and
 * {@link io.swell.controller.fleet.planning.StartLimit} first.
 */
@NullMarked
package io.swell.controller.fleet.planning;

import org.jspecify.annotations.NullMarked;
