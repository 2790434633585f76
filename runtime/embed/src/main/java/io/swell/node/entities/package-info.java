/**
 * Finds where Swell's nodes and pools can harm the program's sharded entities, without a dependency on Cluster Sharding. See
 * docs/development/adr/0085-shards-are-not-scaled.md. Internal.
 */
@NullMarked
package io.swell.node.entities;

import org.jspecify.annotations.NullMarked;
