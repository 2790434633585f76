/**
 * Takes a call from its caller to the actor of its handle, and the answer back. Read {@code SentCall} first. Internal.
 */
@NullMarked
package io.swell.handle.calls;

import org.jspecify.annotations.NullMarked;
