/**
 * Counts the requests of a web or gRPC server in this JVM, and drains it. Read {@link io.swell.node.servers.CountedServer} first. Such a
 * request passes no actor: the load balancer chooses its node, and that node counts it. Internal.
 *
 * <ol>
 *   <li>An adapter in the starter or in {@code swell-grpc} reports the request to {@code CountedServer}. {@code OpenRequests} counts it in a
 *       {@code LoadMeter}, which the JVM's pusher reports like a handle's.
 *   <li>{@code ServerSampler} reads executors and connection pools 20 times a second, and a {@code ServerQueue} gives the wait before the first
 *       filter. Each request adds up its waits in a {@code CallWaits}, and {@code HostProcessors} measures the CPU. {@code ServerStall} fails the
 *       probes of a server that is stuck.
 *   <li>{@code ServerGauge} works out which requests wait, and how full the node is; {@code NodeCpu} gives its size. The controller's
 *       {@code ServerNodes} adds that up for the policy, in place of busy slots.
 *   <li>A {@code ServerReplica} only takes the resource {@code swell-server}, of which each node offers 1. So pools size a server like any
 *       deployment.
 *   <li>When the node is sealed, {@code ServerDrain} decides how long it stays, as part of the program's {@code OwnWork}.
 * </ol>
 */
@NullMarked
package io.swell.node.servers;

import org.jspecify.annotations.NullMarked;
