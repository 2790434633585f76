/**
 * Simulates one deployment with discrete events in virtual time, with any autoscaler. No Akka; times are seconds from
 * the start of the trace. Read {@link io.swell.simulator.Simulation} first, then {@link io.swell.simulator.Scaler}. Internal.
 */
@NullMarked
package io.swell.simulator;

import org.jspecify.annotations.NullMarked;
