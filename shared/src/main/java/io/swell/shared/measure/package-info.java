/**
 * The gauges of a server: its requests, pools, routes, pauses and warm-up. The readings that they send to the controller are in
 * {@code shared.load}. No Akka. Read {@link io.swell.shared.measure.ServerGauge} first. Internal.
 *
 * <p>{@code RouteTimes} compares a request's time, less its known waits and {@code Pauses}, with the route's usual time. What is {@code Unexplained}
 * travels in the report's {@code Readings} to the diagnosis, and reaches no policy. The controller's {@code RecentMisses} keeps it and the late
 * requests for 20 s. A {@code PoolGauge} reports for how long each route holds threads and connections. From that, {@code CureFinder} finds the size
 * to advise, a full database or a leak.
 */
@NullMarked
package io.swell.shared.measure;

import org.jspecify.annotations.NullMarked;
