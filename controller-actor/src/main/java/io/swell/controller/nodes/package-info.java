/**
 * Decides which nodes the pools add and remove. Internal, and pure: no Akka, no clock, no log; times are monotonic microseconds.
 * Read {@link io.swell.controller.nodes.NodePlanner} first, then {@code Layout}.
 */
@NullMarked
package io.swell.controller.nodes;

import org.jspecify.annotations.NullMarked;
