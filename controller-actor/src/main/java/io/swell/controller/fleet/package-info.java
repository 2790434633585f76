/**
 * Internal. Starts, drains and replaces replicas until each deployment has its target. Pure: no Akka, no clock, no log; times are
 * monotonic microseconds. Read {@link io.swell.controller.fleet.ReplicaFleet} first, then {@code DeploymentReconciler}.
 */
@NullMarked
package io.swell.controller.fleet;

import org.jspecify.annotations.NullMarked;
