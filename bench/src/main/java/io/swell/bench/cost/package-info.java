/** Internal. Computes the tables of costs in the README and the manual from public loads. */
@NullMarked
package io.swell.bench.cost;

import org.jspecify.annotations.NullMarked;
