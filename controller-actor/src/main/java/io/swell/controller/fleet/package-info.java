/**
 * Internal. Starts, drains and replaces replicas until each deployment has its target. Pure: no Akka, no clock, no log; times are
 * monotonic microseconds. Read {@link io.swell.controller.fleet.ReplicaFleet} first, then the packages {@code hosts},
 * {@code deployments} and {@code planning}.
 */
@NullMarked
package io.swell.controller.fleet;

import org.jspecify.annotations.NullMarked;
