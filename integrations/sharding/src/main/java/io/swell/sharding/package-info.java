/** Scale targets for sharded daemon processes and projections. */
@NullMarked
package io.swell.sharding;

import org.jspecify.annotations.NullMarked;
