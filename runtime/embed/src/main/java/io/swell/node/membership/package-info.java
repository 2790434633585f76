/**
 * Decides which nodes form one cluster: how it begins, and which lost nodes are removed. Read {@code NodeMembership} first, then
 * {@code Downing}. Internal.
 *
 * <p>{@code Founding}, {@code Downing} and the {@code PoolLease}, which opens the {@code PoolGate} for a controller, all need a {@code Majority}.
 * {@code Downing} runs its clocks only while one answers. When a network heals, {@code remove-after.silent} begins anew once, since TCP may take that
 * long to resume. Of two nodes with a broken link only one is removed: a caller first, and a controller node last.
 */
@NullMarked
package io.swell.node.membership;

import org.jspecify.annotations.NullMarked;
