/** Carries out the node planner's commands through the providers of the pools. Internal. */
@NullMarked
package io.swell.controller.pools;

import org.jspecify.annotations.NullMarked;
