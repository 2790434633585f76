/**
 * Measures the processors that a host and its deployments use, and limits deployments that crowd them. Read
 * {@link io.swell.replica.processors.ProcessorGuard} first. It limits a burst to the CPUs that the neighbours leave, while the controller's
 * {@code CpuReservations} moves replicas that have outgrown their node. Internal.
 */
@NullMarked
package io.swell.replica.processors;

import org.jspecify.annotations.NullMarked;
