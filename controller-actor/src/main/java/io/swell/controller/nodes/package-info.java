/**
 * Orders nodes: decides which ones the pools add and remove. Pure except for {@code providers}; times are monotonic microseconds. Read
 * {@link io.swell.controller.nodes.NodePlanner} first, then {@code machines}, {@code planning} and {@code accounting}, each of which uses only those
 * before it. {@code ReasonText} has the words for why a node must go ({@code RetireReason}), why it stays ({@code StayReason}), and why no pool saves
 * now ({@code HoldReason}). Internal. A node's life:
 *
 * <ol>
 *   <li>{@code Layout} finds no room for a replica. The {@code Pool} notes an order, and {@code ProviderLine} says when the provider is called.
 *   <li>{@code MachineTracker} matches a newly listed machine to the oldest order, and later to the host that reports its {@code SWELL_POOL} and
 *       {@code SWELL_NODE_ID}. If it does not join in time, another is launched, at the pace of {@code OrderBackoff}.
 *   <li>{@code Consolidation} finds that its replicas fit elsewhere, or {@code Retirements} selects it. After {@code keep-empty}, or once its
 *       replacement has joined, {@code Removals} <i>closes</i> it: it gets no new replicas, and the present ones move.
 *   <li>{@code Removals} <i>seals</i> the empty node. Its {@code PoolMember} confirms that and refuses replicas, so none can start before the
 *       termination. It stays for its {@code TransitCalls} and the program's {@code OwnWork}.
 *   <li>The provider terminates it. Until then the seal is a lease, and {@code Layout} may <i>recall</i> the node if its {@code Termination} can no
 *       longer take effect.
 * </ol>
 */
@NullMarked
package io.swell.controller.nodes;

import org.jspecify.annotations.NullMarked;
