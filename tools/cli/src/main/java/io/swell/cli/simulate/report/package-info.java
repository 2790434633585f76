/**
 * The results of a simulation, as text and as JSON. No Akka. Read {@link io.swell.cli.simulate.report.Report} first. Internal.
 */
@NullMarked
package io.swell.cli.simulate.report;

import org.jspecify.annotations.NullMarked;
