/** Benches of load reports: their cost, and how fast the controller reacts to them. Internal. */
@NullMarked
package io.swell.bench.reports;

import org.jspecify.annotations.NullMarked;
