/**
 * Starts and connects the controller, handles and replicas of a process. Read {@link io.swell.node.ProcessParts} first, then
 * {@link io.swell.node.NodeMain}. A node starts in these steps:
 *
 * <ol>
 *   <li>{@code PortChoosingScheduler} lets {@code LonePorts} replace taken default ports, and {@code ClusterPort} check the cluster's port, before
 *       Akka opens it.
 *   <li>{@code SwellDowningProvider} starts the {@code PatientResolver}, which looks for the program's singletons, and tells removed nodes of their
 *       removal.
 *   <li>{@code ClusterFormation} starts {@code SeedNodes}, the actor for the decisions of {@code NodeMembership}. It joins the nodes that run, or
 *       forms a cluster if {@code Founding} finds none. {@code FirstSeedMailbox} keeps Akka from forming one by its own rule.
 *   <li>{@code NodeBuilder.start} checks the settings and registers the handlers, and {@code ProcessParts} starts the actors.
 *   <li>{@code Joining} lets a single node on a loopback address form a cluster by itself.
 * </ol>
 *
 * <p>Akka takes the first three steps while it creates the actor system, because {@code swell-node.conf} names those classes. With {@code router =
 * swell}, the extension {@code ReplacedPools} takes the other two. A node that only serves can take them after its server listens, or never, if
 * {@code GuestNode} finds that safe. Until then a {@code PreparedNode} holds its {@code Servers} and {@code NodeMetrics}, which need no actor system.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.node;

import org.jspecify.annotations.NullMarked;
