/**
 * Makes text and exceptions from outside safe for logs and messages, and has the shared JSON mapper. No Akka. Read {@link
 * io.swell.shared.text.LogText} first. Internal.
 */
@NullMarked
package io.swell.shared.text;

import org.jspecify.annotations.NullMarked;
