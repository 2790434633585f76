/** Internal. Schedules load reports and the controller's cycles. Read {@code ReportRounds} first, then {@code ReportPace}. */
@NullMarked
package io.swell.controller.load.pace;

import org.jspecify.annotations.NullMarked;
