/**
 * Decides how many requests of a deployment may run on this node now, by what their threads compute and allocate. Read
 * {@link io.swell.replica.gate.JobGate} first. It acts within milliseconds on single requests, while {@code ProcessorGuard} thins out crowds of
 * short ones once a second. Internal.
 */
@NullMarked
package io.swell.replica.gate;

import org.jspecify.annotations.NullMarked;
