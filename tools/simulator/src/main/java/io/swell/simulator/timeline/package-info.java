/**
 * Runs over time, for plots: a limited number of values, however long the trace. No Akka. Read {@link
 * io.swell.simulator.timeline.RunTimeline} first. Internal.
 */
@NullMarked
package io.swell.simulator.timeline;

import org.jspecify.annotations.NullMarked;
