/**
 * Sends requests and answers to other processes, no faster than they can be sent. Read {@link io.swell.shared.transport.PayloadChannel}
 * first. Internal.
 *
 * <p>A request is serialized only for another JVM. It waits in that connection's {@code Outlet} for room in Akka's outbound queue.
 * {@code PackedCallSerializer} writes ordinary requests and responses, and {@code OpenFrames} lets those that queue for one actor share a frame. The
 * receiver's {@code IncomingTransfers} fetches a very large one in pieces.
 *
 * <p>The reader of a stream fetches its elements in <i>parts</i>, so a slow reader slows the writer down instead of filling a buffer:
 *
 * <ol>
 *   <li>{@code ReturnAdapter} turns a method's result into a publisher. {@code ServedCalls} starts a {@code StreamSender} for it, and answers with
 *       its address. The call's timeout ends here, but the request keeps its slot and counts as load.
 *   <li>The sender subscribes on a thread that may block, and requests as many elements as fit into the next part, about 48 KiB. An {@code Emitter}
 *       blocks the writing code while none is requested.
 *   <li>The caller's {@code StreamReader} asks for the next part only when its subscriber has taken the last, so parts cannot overtake each other.
 *       Over HTTP that subscriber is a {@code StreamResponse}, which requests more as the client reads.
 *   <li>The end or the error follows the last element. The reader stops, and with it the sender, which frees the slot.
 * </ol>
 *
 * <p>If the reader cancels or its node dies, the sender cancels the publisher. If the replica dies, the reader fails with {@code REPLICA_LOST}. A
 * stream that has no reader after 30 s is cancelled.
 */
@NullMarked
package io.swell.shared.transport;

import org.jspecify.annotations.NullMarked;
