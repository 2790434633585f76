/**
 * Watches for an actor's reply, which goes straight to the caller through a {@code WatchedReplyTo}. Read {@code ReplyFields} first. The reply
 * to a call goes to a {@code ReplyRef} instead, and travels with the receipt. Internal.
 */
@NullMarked
package io.swell.replica.replies;

import org.jspecify.annotations.NullMarked;
