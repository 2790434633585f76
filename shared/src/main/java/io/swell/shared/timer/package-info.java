/**
 * When and where short tasks run: a timer that is more precise than the scheduler of an actor system, and an executor without threads. Internal.
 */
@org.jspecify.annotations.NullMarked
package io.swell.shared.timer;
