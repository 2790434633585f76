/** Makes requests of counted load, such as a recording or the history of a controller. No Akka. Internal. */
@NullMarked
package io.swell.simulator.trace;

import org.jspecify.annotations.NullMarked;
