/**
 * Ids of deployments, handles, replicas and processes, as checked values. No Akka. Read {@link
 * io.swell.shared.id.DeploymentId} first.
 *
 * <p>Only the types that docs/reference/api.md lists are API; the others are internal.
 */
@NullMarked
package io.swell.shared.id;

import org.jspecify.annotations.NullMarked;
