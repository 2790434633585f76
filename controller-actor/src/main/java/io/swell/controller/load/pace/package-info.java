/**
 * Internal. Schedules load reports and the controller's cycles. Pure: no Akka, no clock. Read {@link
 * io.swell.controller.load.pace.ReportRounds} first.
 */
@NullMarked
package io.swell.controller.load.pace;

import org.jspecify.annotations.NullMarked;
