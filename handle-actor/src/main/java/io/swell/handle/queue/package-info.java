/**
 * Holds a handle's open calls and messages, in their order. Read {@code Call} and {@code Attempt} first. No Akka, no clock. Internal.
 */
@NullMarked
package io.swell.handle.queue;

import org.jspecify.annotations.NullMarked;
