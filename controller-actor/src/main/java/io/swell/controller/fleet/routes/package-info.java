/**
 * Decides which routes each process must receive: one update, with the changes only. It sends nothing itself. Read
 * {@link io.swell.controller.fleet.routes.RoutingBook} first. Unacknowledged updates may take 512 KiB for each process, and 32 MiB in all. Internal.
 */
@NullMarked
package io.swell.controller.fleet.routes;

import org.jspecify.annotations.NullMarked;
