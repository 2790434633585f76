/** Counts long queues for the integrations. Internal. */
@NullMarked
package io.swell.worker.counting;

import org.jspecify.annotations.NullMarked;
