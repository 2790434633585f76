/**
 * Places replicas: starts, drains and replaces them until each deployment has its target. Pure except for {@code routes}; times are
 * monotonic microseconds. Read {@link io.swell.controller.fleet.ReplicaFleet} first, then {@code hosts}, {@code deployments} and {@code planning},
 * each of which uses only those before it. {@code HostEvents} takes in what happens to hosts. {@code FleetView} describes the result for the status,
 * and {@code FleetSnapshot} for the pools. Internal.
 */
@NullMarked
package io.swell.controller.fleet;

import org.jspecify.annotations.NullMarked;
