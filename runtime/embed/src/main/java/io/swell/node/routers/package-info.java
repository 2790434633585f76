/**
 * Replaces Akka's pools, by {@code router = swell} or by {@code Swell.pool}. Read {@link io.swell.node.routers.SwellPool} first, which
 * chooses whether a classic pool becomes a {@code LocalPool}, spreads over nodes, or stays Akka's. {@code TypedPool} does that for a typed one. Internal.
 */
@NullMarked
package io.swell.node.routers;

import org.jspecify.annotations.NullMarked;
