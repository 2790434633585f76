/**
 * Starts and connects the controller, handles and replicas of a process. Read {@link io.swell.node.ProcessParts} first,
 * then {@link io.swell.node.NodeMain}.
 *
 * <p>Only the types that docs/reference/api.md lists are API; the others are internal.
 */
@NullMarked
package io.swell.node;

import org.jspecify.annotations.NullMarked;
