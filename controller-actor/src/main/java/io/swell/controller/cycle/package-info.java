/**
 * Internal. One cycle of the controller, which the cluster, the simulator and the tests all run. Pure: no Akka, no clock. Read {@link
 * io.swell.controller.cycle.ControlCycle} first.
 */
@NullMarked
package io.swell.controller.cycle;

import org.jspecify.annotations.NullMarked;
