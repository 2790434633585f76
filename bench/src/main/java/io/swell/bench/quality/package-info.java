/**
 * Measures the quality of scaling decisions in the simulator: one configuration of Swell is compared with peers that
 * are tuned for each cell. No processes are started and no time is measured, so the results are the same on every
 * machine. Read {@link io.swell.bench.quality.Matrix} first, then {@link io.swell.bench.quality.SettingRun}. Internal.
 */
@NullMarked
package io.swell.bench.quality;

import org.jspecify.annotations.NullMarked;
