/**
 * Limits the bytes of a sender's open messages and calls, before any mailbox has them. Read {@code Intake} first. Internal.
 */
@NullMarked
package io.swell.handle.intake;

import org.jspecify.annotations.NullMarked;
