/**
 * Other autoscalers, each with its own metrics path and intervals as in its sources, and fixed sizes. No Akka. Read
 * {@link io.swell.simulator.peers.Baseline} first. Internal.
 */
@NullMarked
package io.swell.simulator.peers;

import org.jspecify.annotations.NullMarked;
