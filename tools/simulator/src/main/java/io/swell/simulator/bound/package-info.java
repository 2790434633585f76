/**
 * Lower bounds for the cost of every plan, even one that knows the future. No Akka. Read {@link
 * io.swell.simulator.bound.LowerBound} first. Internal.
 */
@NullMarked
package io.swell.simulator.bound;

import org.jspecify.annotations.NullMarked;
