package io.swell.cli.table;

import io.swell.shared.id.DeploymentId;
import io.swell.simulator.trace.ServiceLaw;
import java.util.Map;
import java.util.Optional;

/**
 * Options for reading a trace.
 *
 * @param deployment to read from recordings
 * @param service law of service times, for a trace that has none
 * @param columns names of the table's columns, by the names that they replace
 */
public record TraceOptions(DeploymentId deployment, Optional<ServiceLaw> service, Map<String, String> columns) {}
