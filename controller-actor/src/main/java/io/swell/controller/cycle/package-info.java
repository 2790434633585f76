/**
 * Internal. One turn of the controller, which the cluster, the simulator and the tests all run. Pure: no Akka, no clock. Read {@link
 * io.swell.controller.cycle.Turn} first.
 */
@NullMarked
package io.swell.controller.cycle;

import org.jspecify.annotations.NullMarked;
