/** The bench of queued work on a node pool: how soon it gets its nodes, and gives them back. Internal. */
@NullMarked
package io.swell.bench.batches;

import org.jspecify.annotations.NullMarked;
