/**
 * Handles: they queue requests, choose a replica, and answer each request exactly once. Programs use {@link
 * io.swell.handle.DeploymentHandle}. Behind it is a {@code HandleActor}, which asks {@code routing}.
 *
 * <p>Only the types that docs/reference/api.md lists are API; the others are internal.
 */
@NullMarked
package io.swell.handle;

import org.jspecify.annotations.NullMarked;
