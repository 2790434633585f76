/**
 * Internal. Schedules load reports and the controller's turns. Pure: no Akka, no clock. Read {@link
 * io.swell.controller.pace.ReportRounds} first.
 */
@NullMarked
package io.swell.controller.pace;

import org.jspecify.annotations.NullMarked;
