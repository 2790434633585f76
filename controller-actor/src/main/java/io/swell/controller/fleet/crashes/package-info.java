/**
 * Internal. Finds the deployment that crashes nodes. Pure: no Akka, no clock, no log; times are monotonic microseconds. Read
 * {@link io.swell.controller.fleet.crashes.CrashSearch} first.
 */
@NullMarked
package io.swell.controller.fleet.crashes;

import org.jspecify.annotations.NullMarked;
