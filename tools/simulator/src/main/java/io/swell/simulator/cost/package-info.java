/**
 * What a load costs on Swell's node pools, beside a fixed fleet and an emulated Kubernetes on the same nodes. No Akka. Read
 * {@link io.swell.simulator.cost.CostComparison} first. Internal.
 */
@NullMarked
package io.swell.simulator.cost;

import org.jspecify.annotations.NullMarked;
