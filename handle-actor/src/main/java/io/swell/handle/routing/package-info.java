/**
 * Internal. Chooses replicas for requests, queues requests, and tracks each until it has ended. No Akka, no clock. Read {@link
 * io.swell.handle.routing.OngoingRequests} first, then {@link io.swell.handle.routing.PowerOfTwoChoices} and {@link
 * io.swell.handle.routing.WaitingLine}.
 */
@NullMarked
package io.swell.handle.routing;

import org.jspecify.annotations.NullMarked;
