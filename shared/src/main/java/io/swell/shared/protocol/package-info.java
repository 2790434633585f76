/**
 * The messages between JVMs: a sealed interface for each receiver, with records. Read {@link io.swell.shared.protocol.ControllerCommand} first.
 *
 * <p>A message from or to the controller has at most 256 KiB, which is Akka's frame size; larger data is split. Any message may get lost:
 *
 * <ul>
 *   <li>The next load reports repeat the same totals and offers, and their acknowledgements the commands for readers.
 *   <li>A command to a host, and a host's report, are repeated until they are confirmed.
 *   <li>Load reports say which update of routes their process has, so the controller resends what is missing.
 *   <li>A call fails when it times out or its replica stops. A router asks about its runs, and sends a lost one again.
 * </ul>
 *
 * <p>Beside load reports and Akka's own heartbeats and gossip, only these messages are periodic:
 *
 * <ul>
 *   <li>{@code KeepCopy}, every 20 s, from the controller's {@code HistoryActor} to those of the next two controller nodes. Each has about 100 kB at
 *       most. In reports they would put the bulk of the history on the controller's thread.
 *   <li>{@code AskCluster} and {@code TellCluster}, every 2 s in a cluster with pools, between the first two controller nodes and at most seven
 *       voters while all are reachable. They renew the {@code PoolLease}, which a node needs before its controller starts. Only the answer to its own
 *       question proves that a node was not frozen meanwhile.
 *   <li>{@code FindRemoved}, every 20 s, from a node whose last replica or handle of a deployment has ended. The controller does not know what a node
 *       still remembers.
 *   <li>{@code Identify} and {@code GetEntityTypes}, every 10 s and less often above 50 members, from the {@code EntityLog} to each member, since
 *       those without Swell matter too.
 *   <li>Those of {@code NodeProbes}, from callers to the nodes of their replicas, since calls must avoid a silent node without a controller.
 * </ul>
 *
 * <p>Nodes of different versions exchange them: names of classes and fields must stay. {@code WireRoundTripTest} has a sample of each. Requests and
 * responses of user code are serialized by their sender, so that errors appear at the caller.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.shared.protocol;

import org.jspecify.annotations.NullMarked;
