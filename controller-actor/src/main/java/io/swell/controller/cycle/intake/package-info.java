/** Takes in members and reports, and acknowledges them. Read {@code Membership} first, then {@code ReportAnswers}. Internal. */
@NullMarked
package io.swell.controller.cycle.intake;

import org.jspecify.annotations.NullMarked;
