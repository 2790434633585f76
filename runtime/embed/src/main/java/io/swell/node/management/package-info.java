/**
 * Internal. The client of the controller, and the HTTP endpoint for people and scripts. Read {@link
 * io.swell.node.management.ControllerClient} first, then {@code ManagementRoutes}.
 */
@NullMarked
package io.swell.node.management;

import org.jspecify.annotations.NullMarked;
