/**
 * Counts load in handles and adds it up. No Akka. Read {@link io.swell.shared.load.LoadMeter} first, then {@link
 * io.swell.shared.load.LoadCounters}. Internal.
 */
@NullMarked
package io.swell.shared.load;

import org.jspecify.annotations.NullMarked;
