/** Internal. Benches of node pools, with the provider {@code processes}. */
@NullMarked
package io.swell.bench.nodes;

import org.jspecify.annotations.NullMarked;
