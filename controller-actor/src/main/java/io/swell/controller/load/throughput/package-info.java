/** The throughput, concurrency and response time of a deployment, from its counters. Read {@code ThroughputWindow} first. Internal. */
@NullMarked
package io.swell.controller.load.throughput;

import org.jspecify.annotations.NullMarked;
