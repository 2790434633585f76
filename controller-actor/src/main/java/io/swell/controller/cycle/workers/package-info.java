/** Chooses the process that reads each worker's backlog, and finds stalled workers. Read {@code BacklogOffers} first. Internal. */
@NullMarked
package io.swell.controller.cycle.workers;

import org.jspecify.annotations.NullMarked;
