/**
 * Internal. The decisions of a handle: no Akka, no clock. Read {@link io.swell.handle.routing.Call} and {@link
 * io.swell.handle.routing.Attempt} first. {@link io.swell.handle.routing.RequestDispatcher} decides when an attempt is sent,
 * {@link io.swell.handle.routing.ReplicaPicker} where to, and {@link io.swell.handle.routing.OngoingRequests} how its call ends.
 */
@NullMarked
package io.swell.handle.routing;

import org.jspecify.annotations.NullMarked;
