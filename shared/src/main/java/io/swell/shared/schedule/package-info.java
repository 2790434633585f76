/**
 * Recurring windows of time with a time zone. No Akka, no clock: instants are milliseconds since 1970. Read {@link
 * io.swell.shared.schedule.RecurringWindow} first.
 *
 * <p>Only the types that docs/reference/api.md lists are API; the others are internal.
 */
@NullMarked
package io.swell.shared.schedule;

import org.jspecify.annotations.NullMarked;
