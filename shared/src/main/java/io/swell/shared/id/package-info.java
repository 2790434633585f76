/**
 * Ids of deployments, handles, replicas and processes, as checked values. No Akka. Read {@link
 * io.swell.shared.id.DeploymentId} first.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.shared.id;

import org.jspecify.annotations.NullMarked;
