/**
 * Internal. Decides which routes each process must receive: one update per process, changes only. It sends nothing itself. Read
 * {@link io.swell.controller.fleet.routes.RoutingBook} first.
 */
@NullMarked
package io.swell.controller.fleet.routes;

import org.jspecify.annotations.NullMarked;
