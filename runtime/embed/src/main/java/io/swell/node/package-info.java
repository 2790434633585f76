/**
 * Starts and connects the controller, handles and replicas of a process. Read {@link io.swell.node.ProcessParts} first,
 * then {@link io.swell.node.NodeMain}.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.node;

import org.jspecify.annotations.NullMarked;
