/** Tests of the node planner in virtual time. Most of them use {@code PooledCluster}. */
@NullMarked
package io.swell.controller.nodes;

import org.jspecify.annotations.NullMarked;
