/**
 * Makes the load reports of one process from its meters. No Akka, no clock: simulations use the same code. Read
 * {@link io.swell.shared.report.ProcessReports} first, then {@link io.swell.shared.report.ReportSession}. Internal.
 *
 * <p>The controller's acknowledgement says when to report next, so that reports arrive together. Workers, servers, canaries, edges and hosts add
 * their news to the same report ({@code PendingReadings}), and commands for the readers of backlogs travel in the acknowledgement.
 * {@code OneReportTest} checks that a controller with steady load gets and sends nothing else. A process whose report is acknowledged late builds on
 * that report, and waits longer before the next ({@code PushSchedule}). The first request for a deployment without replicas is reported immediately.
 */
@NullMarked
package io.swell.shared.report;

import org.jspecify.annotations.NullMarked;
