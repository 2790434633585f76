/**
 * Internal. Makes the load reports of one process from its meters. No Akka, no clock: simulations use the same code. Read {@link
 * io.swell.shared.report.ProcessReports} first, then {@link io.swell.shared.report.ReportSession}.
 */
@NullMarked
package io.swell.shared.report;

import org.jspecify.annotations.NullMarked;
