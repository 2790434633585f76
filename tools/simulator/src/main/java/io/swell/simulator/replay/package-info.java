/**
 * Answers what other settings would have done under past load, and how far to trust the answer. Read {@link
 * io.swell.simulator.replay.Replayer} first, then {@link io.swell.simulator.replay.Advisor}. Internal.
 */
@NullMarked
package io.swell.simulator.replay;

import org.jspecify.annotations.NullMarked;
