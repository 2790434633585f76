/** Benches of workers, with real servers: speed beside other ways to consume a queue, and killed and frozen nodes. Internal. */
@NullMarked
package io.swell.bench.queues;

import org.jspecify.annotations.NullMarked;
