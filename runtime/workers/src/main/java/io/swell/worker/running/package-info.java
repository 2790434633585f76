/**
 * Runs the jobs of one replica. Read {@code Jobs} first. Internal.
 *
 * <ol>
 *   <li>{@code Jobs} polls the queue for as many jobs as the replica has free slots.
 *   <li>{@code JobSlots} counts each job as load, and watches its timeout.
 *   <li>{@code BlockingWorker} runs the task on a separate thread, while {@code Leases} renews the job's lease.
 *   <li>That thread acknowledges the job, and {@code GroupCommit} combines acknowledgements that are due together. If the queue has already fetched
 *       another job, the thread runs it next.
 * </ol>
 *
 * <p>A Spring listener takes and acknowledges its jobs itself, so {@code DeliveredJobs} only counts them.
 */
@NullMarked
package io.swell.worker.running;

import org.jspecify.annotations.NullMarked;
