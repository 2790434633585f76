/** The loads on which decisions are compared: recorded ones, and generated ones. Internal. */
@NullMarked
package io.swell.bench.quality.workload;

import org.jspecify.annotations.NullMarked;
