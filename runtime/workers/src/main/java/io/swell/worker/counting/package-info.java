/** Internal. Counts long queues for the integrations. */
@NullMarked
package io.swell.worker.counting;

import org.jspecify.annotations.NullMarked;
