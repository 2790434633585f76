/**
 * The decisions of a handle: no Akka, no clock. Read {@link io.swell.handle.queue.Call} and {@link io.swell.handle.queue.Attempt}
 * first. {@link io.swell.handle.routing.RequestDispatcher} decides when an attempt is sent, {@link io.swell.handle.choice.ReplicaPicker} where to,
 * and {@link io.swell.handle.routing.OngoingRequests} how its call ends. Internal.
 *
 * <p>A handle's call takes these steps. The controller has no part in them, so calls continue while it fails over.
 *
 * <ol>
 *   <li>The {@code HandleActor} creates a {@code Call}, and its {@code LoadMeter} counts it. Each try at a replica is an {@code Attempt}.
 *   <li>The attempt waits in the handle's {@code CallQueue} for its earlier calls, and in the JVM's {@code WaitingLine} for those of other handles
 *       and for a free slot. One that can use only certain replicas, such as a retry, is <i>parked</i> while those are full, so that it holds up no
 *       other.
 *   <li>{@code ReplicaPicker} takes the less busy of two random replicas. If its node is busy, its {@code Destination} finds an idler one, by the
 *       loads in earlier answers. {@code SlowStart} limits the calls of a replica that warms up.
 *   <li>A full replica refuses the request, and its {@code SlotLine} remembers only which JVM is next. The request returns to its {@code CallQueue}
 *       until the replica offers a slot.
 *   <li>{@code OngoingRequests} completes the call. It is late if its waits for a slot, a CPU and connections together exceed {@code slo.wait}.
 * </ol>
 *
 * <p>After a failure, {@code RetryPolicy} and {@code RetryBudget} decide on another attempt, which keeps the call's place and avoids the replicas
 * that were tried. A hedge is an extra attempt that a timer starts, and it never queues. The first result completes the call; the other attempts keep
 * their slots until their replicas have finished. A cancelled call drops its waiting attempt, and sends {@code Abandon} for a running one, which the
 * handler sees in its {@code RequestContext}.
 *
 * <p>A router's messages wait in the {@code MessageBacklog} until a local actor comes to its {@code ActorSeat}, or a {@code Window} has room. {@code ShortestWait} chooses the replica, {@code SuspectShares}
 * limits sick ones, and {@code MessageOrder} keeps runs in order through refusals. {@code Inquiries} asks about a run that is overdue, and one that
 * never arrived is sent again; the question follows it on the same connection ({@code Passage}).
 *
 * <p>{@code NodeProbes} notices a silent node within a second, and handles avoid its replicas. Once it is unreachable, they retry idempotent requests
 * elsewhere. Once it is removed, the others fail with {@code REPLICA_LOST}.
 */
@NullMarked
package io.swell.handle.routing;

import org.jspecify.annotations.NullMarked;
