/** Runs the jobs of one replica: slots, polls, leases and acknowledgements. Internal. */
@NullMarked
package io.swell.worker.running;

import org.jspecify.annotations.NullMarked;
