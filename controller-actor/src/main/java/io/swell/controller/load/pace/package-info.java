/** Schedules load reports and the controller's cycles. Read {@code ReportRounds} first, then {@code ReportPace}. Internal. */
@NullMarked
package io.swell.controller.load.pace;

import org.jspecify.annotations.NullMarked;
