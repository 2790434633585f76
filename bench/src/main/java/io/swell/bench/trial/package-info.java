/** Internal. A team's first load test, on real JVMs. */
@NullMarked
package io.swell.bench.trial;

import org.jspecify.annotations.NullMarked;
