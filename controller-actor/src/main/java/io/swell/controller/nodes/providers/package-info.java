/** Carries out the node planner's commands through the providers of the pools. Internal. */
@NullMarked
package io.swell.controller.nodes.providers;

import org.jspecify.annotations.NullMarked;
