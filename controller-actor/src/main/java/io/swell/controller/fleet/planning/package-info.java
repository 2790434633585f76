/** Decides which replicas start where, and which go. Read {@code DeploymentReconciler} first, then {@code StartLimit}. Internal. */
@NullMarked
package io.swell.controller.fleet.planning;

import org.jspecify.annotations.NullMarked;
