/**
 * Internal. The gauges of a server: its requests, pools, routes, pauses and warm-up. The readings that they send to the controller are in
 * {@code shared.load}. No Akka. Read {@link io.swell.shared.measure.ServerGauge} first.
 */
@NullMarked
package io.swell.shared.measure;

import org.jspecify.annotations.NullMarked;
