/** Runs Swell's own actors and tasks, also while the program fills Akka's default dispatcher. Read {@code DefaultThreads} first. Internal. */
@NullMarked
package io.swell.shared.threads;

import org.jspecify.annotations.NullMarked;
