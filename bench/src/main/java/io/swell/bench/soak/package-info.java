/** Runs all kinds of work and faults together on real JVMs, for a long time. Internal. */
@NullMarked
package io.swell.bench.soak;

import org.jspecify.annotations.NullMarked;
