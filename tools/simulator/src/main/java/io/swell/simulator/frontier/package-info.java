/** Compares contenders at several set-points. No Akka. Read {@link io.swell.simulator.frontier.Frontier} first. Internal. */
@NullMarked
package io.swell.simulator.frontier;

import org.jspecify.annotations.NullMarked;
