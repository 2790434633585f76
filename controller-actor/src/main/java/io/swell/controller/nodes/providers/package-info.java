/** Internal. Carries out the node planner's commands through the providers of the pools. Read {@code ProviderActor} first. */
@NullMarked
package io.swell.controller.nodes.providers;

import org.jspecify.annotations.NullMarked;
