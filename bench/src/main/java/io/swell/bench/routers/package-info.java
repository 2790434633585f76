/** Swell's router beside Akka's. Begin with {@link io.swell.bench.routers.RouterBench}. Internal. */
@NullMarked
package io.swell.bench.routers;

import org.jspecify.annotations.NullMarked;
