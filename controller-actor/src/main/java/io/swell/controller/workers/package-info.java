/**
 * Internal. The controller's side of workers: chooses the process that reads each backlog, and finds stalled workers. Read {@link
 * io.swell.controller.workers.BacklogOffers} first, then {@link io.swell.controller.workers.BacklogReaders}.
 */
@NullMarked
package io.swell.controller.workers;

import org.jspecify.annotations.NullMarked;
