/**
 * Swell in virtual time, with the same load reports and autoscaler as in a cluster. No Akka. Read {@link
 * io.swell.simulator.swell.SwellPolicy} first. Internal.
 */
@NullMarked
package io.swell.simulator.swell;

import org.jspecify.annotations.NullMarked;
