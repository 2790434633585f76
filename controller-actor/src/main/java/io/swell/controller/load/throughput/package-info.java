/** Internal. The throughput, concurrency and response time of a deployment, from its counters. Pure. */
@NullMarked
package io.swell.controller.load.throughput;

import org.jspecify.annotations.NullMarked;
