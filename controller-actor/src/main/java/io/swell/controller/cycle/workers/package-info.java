/**
 * Internal. The controller's side of workers: chooses the process that reads each backlog, and finds stalled workers. Read {@link
 * io.swell.controller.cycle.workers.BacklogOffers} first, then {@link io.swell.controller.cycle.workers.BacklogReaders}.
 */
@NullMarked
package io.swell.controller.cycle.workers;

import org.jspecify.annotations.NullMarked;
