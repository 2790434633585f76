/**
 * Recurring windows of time with a time zone. No Akka, no clock: instants are milliseconds since 1970. Read {@link
 * io.swell.shared.schedule.RecurringWindow} first.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.shared.schedule;

import org.jspecify.annotations.NullMarked;
