/** Runs the pure packages in order, alike for the cluster, the simulator and the tests. Read {@code ControlCycle} first. Internal. */
@NullMarked
package io.swell.controller.cycle;

import org.jspecify.annotations.NullMarked;
