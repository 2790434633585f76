/** Internal. Runs all kinds of work and faults together on real JVMs, for a long time. */
@NullMarked
package io.swell.bench.soak;

import org.jspecify.annotations.NullMarked;
