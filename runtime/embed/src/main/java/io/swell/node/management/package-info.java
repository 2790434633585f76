/**
 * The client of the controller, and the HTTP endpoint for people and scripts. Read {@link io.swell.node.management.ControllerClient} first,
 * then {@code ManagementRoutes}. Internal.
 *
 * <p>The endpoint takes 128 connections, of which at most 32 show live pages and 16 make calls. The body of a request may have 16 KiB, or more for a
 * call, and must arrive within 5 s.
 */
@NullMarked
package io.swell.node.management;

import org.jspecify.annotations.NullMarked;
