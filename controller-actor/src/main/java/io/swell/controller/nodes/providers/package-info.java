/** Carries out the node planner's commands through the providers of the pools. Read {@code ProviderActor} first. Internal. */
@NullMarked
package io.swell.controller.nodes.providers;

import org.jspecify.annotations.NullMarked;
