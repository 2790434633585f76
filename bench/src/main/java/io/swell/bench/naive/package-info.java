/**
 * Simpler ways to report load, with which Swell is compared: one message per handle, and two ways to group handles.
 * Read {@link io.swell.bench.naive.NaiveSink} first. Internal.
 */
@NullMarked
package io.swell.bench.naive;

import org.jspecify.annotations.NullMarked;
