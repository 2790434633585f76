/**
 * Handles: they queue requests, choose a replica, and answer each request exactly once. Programs use {@link
 * io.swell.handle.DeploymentHandle}. Behind it is a {@code HandleActor}, which asks {@code routing}.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.handle;

import org.jspecify.annotations.NullMarked;
