package io.swell.cli.operate;

import io.swell.cli.simulate.Replay;
import io.swell.shared.config.DeploymentConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Options of {@code swell apply}.
 *
 * @param file with the deployments
 * @param deployments the configurations to apply
 * @param url of the node; empty for the one in the configuration
 * @param config file of configuration; empty for {@code application.conf}
 * @param tokenFile has the sender's token; empty for the environment variable
 * @param reason for the audit log; empty for none
 * @param json whether to print only the answers of the node
 * @param dryRun whether to print the differences and change nothing
 * @param prune whether deployments that are not among these are removed
 * @param replay plays recorded load with the present and the proposed configuration; empty for none
 * @param lastHour whether the node plays the last hour that way
 * @param canary share of the calls that new replicas get first, and for how long; empty to replace all at once
 * @param patience how long to wait until all deployments run as applied; empty not to wait
 */
public record ApplyOptions(
        Path file,
        List<DeploymentConfig> deployments,
        Optional<URI> url,
        Optional<Path> config,
        Optional<Path> tokenFile,
        Optional<String> reason,
        boolean json,
        boolean dryRun,
        boolean prune,
        Optional<Replay> replay,
        boolean lastHour,
        Optional<Canary> canary,
        Optional<Duration> patience) {

    /** A trial of new configurations. */
    public record Canary(double share, Duration time) {}
}
