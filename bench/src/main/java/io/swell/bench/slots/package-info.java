/** Internal. Compares {@code max-ongoing-requests = auto} with fixed numbers, on real nodes and in simulations. */
@NullMarked
package io.swell.bench.slots;

import org.jspecify.annotations.NullMarked;
