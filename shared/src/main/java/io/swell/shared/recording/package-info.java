/**
 * Records the load of a process, so that a simulation can replay it. Files have a limited size; a killed process loses
 * some seconds. No Akka, no clock. Read {@link io.swell.shared.recording.LoadSampler} first, then {@link
 * io.swell.shared.recording.RecordingWriter}. {@link io.swell.shared.recording.RecordingHeader}, {@code RecordingFrames} and
 * {@code SampleEncoder} describe the format. Internal.
 *
 * <p>Blocks are compressed one by one: in a single compressed stream one wrong byte would lose the rest, and a restarted process
 * could not append. Each process records its own load, since the controller's sums are coarser and have a gap at each fail-over.
 */
@NullMarked
package io.swell.shared.recording;

import org.jspecify.annotations.NullMarked;
