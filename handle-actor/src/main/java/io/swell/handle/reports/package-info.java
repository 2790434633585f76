/**
 * Sends the load of all handles of a process to the controller, and records it in a file. Read
 * {@link io.swell.handle.reports.MetricsPusherActor} first. A process may have handles for 100,000 deployments. Internal.
 */
@NullMarked
package io.swell.handle.reports;

import org.jspecify.annotations.NullMarked;
