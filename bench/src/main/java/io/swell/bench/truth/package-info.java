/** Compares what Swell calls late with the caller's clock. Internal. */
@NullMarked
package io.swell.bench.truth;

import org.jspecify.annotations.NullMarked;
