/** Computes the tables of costs in the README and the manual from public loads. Internal. */
@NullMarked
package io.swell.bench.cost;

import org.jspecify.annotations.NullMarked;
