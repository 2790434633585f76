/**
 * Stops a node without cutting off its calls and jobs. Read {@link io.swell.node.shutdown.ShutdownPhases} first, then
 * {@link io.swell.node.shutdown.Leaving}. Internal.
 *
 * <p>{@code LeavingState} says how far the process has come, and {@code Prospects} which waits are of use. {@code NodeMembership} tells the other
 * nodes of each step, so they know whether the whole cluster stops, and that {@code Founding} need not wait for this node. A controller stops ahead
 * of its waiting messages, and only then does Akka start the next.
 */
@NullMarked
package io.swell.node.shutdown;

import org.jspecify.annotations.NullMarked;
