package io.swell.cli.simulate;

import io.swell.shared.id.DeploymentId;
import io.swell.simulator.Contender;
import io.swell.simulator.trace.TraceOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Options of a simulation.
 *
 * @param config file of deployments
 * @param traces files with the load: one table, or recordings
 * @param reading options for reading the files
 * @param coldStart of a replica
 * @param slo requests that wait longer are late; empty for the deployment's own
 * @param warmReplicas running at the start; empty for a number that fits the load
 * @param policies names of Swell's policies, in order
 * @param baselines others to compare with, in order
 * @param settings values for keys of the deployment, instead of the file's
 * @param seed of all random numbers
 * @param bound whether to compute the lowest possible cost
 * @param sweep whether to play each contender at several set-points
 * @param json file for the results
 * @param html file for the page
 */
public record SimulateOptions(
        Path config,
        List<Path> traces,
        TraceOptions reading,
        Duration coldStart,
        Optional<Duration> slo,
        OptionalInt warmReplicas,
        List<String> policies,
        List<Contender> baselines,
        Map<String, String> settings,
        long seed,
        boolean bound,
        boolean sweep,
        Optional<Path> json,
        Optional<Path> html) {

    /** The deployment that is simulated. */
    public DeploymentId deployment() {
        return reading.deployment();
    }
}
