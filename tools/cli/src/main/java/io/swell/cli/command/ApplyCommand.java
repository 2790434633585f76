package io.swell.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.cli.operate.Apply;
import io.swell.cli.operate.Apply.Canary;
import io.swell.cli.operate.NodeConnection;
import io.swell.cli.operate.NotDone;
import io.swell.cli.settings.SettingsFiles;
import io.swell.cli.simulate.Replay;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Applies the deployments and pools of a file to a running cluster. */
@Command(
        name = "apply",
        description = {
            "Apply the deployments and pools of a file to a running cluster.",
            "Prints every difference first. What has no difference is not touched."
        })
final class ApplyCommand extends Subcommand {

    private static final String LAST_HOUR = "last-hour";

    @Parameters(paramLabel = "FILE", description = "File of deployments, or configuration of a node.")
    private Path file = Path.of("");

    @Option(names = "--dry-run", description = "Print the differences and change nothing.")
    private boolean dryRun;

    @Option(names = "--prune", description = "Remove deployments that are not in the file.")
    private boolean prune;

    @Option(
            names = "--replay",
            paramLabel = "LOAD",
            description = "Show what the change would have cost under this load: a recording, a table as for simulate, "
                    + "or last-hour for the load that the cluster remembers; may be repeated for a recording's files.")
    private List<String> replay = new ArrayList<>();

    @Mixin
    private ReplayOptions reading = new ReplayOptions();

    @Option(
            names = "--canary",
            paramLabel = "SHARE",
            description = "Send this share of the calls, such as 5%%, to the new configuration first. "
                    + "If more of them fail than of the others, the change is taken back.")
    private @Nullable String canary;

    @Option(names = "--for", paramLabel = "TIME", description = "How long --canary compares (default: 5m).")
    private @Nullable String canaryTime;

    @Option(
            names = "--wait",
            description = "Wait until all replicas run as applied and no pool rolls, and print progress.")
    private boolean wait;

    @Option(names = "--timeout", paramLabel = "TIME", description = "Longest wait of --wait (default: 5m).")
    private String timeout = "5m";

    @Mixin
    @SuppressWarnings("unused") // acts when picocli reads the flag
    private UserClasses classes = new UserClasses();

    @Mixin
    private Why why = new Why();

    @Mixin
    private NodeChoice node = new NodeChoice();

    @Override
    public Integer call() throws NotDone {
        Flags flags = new Flags();
        Duration limit = flags.duration("--timeout", timeout);
        List<Path> load = replay.stream()
                .filter(name -> !name.equals(LAST_HOUR))
                .map(Path::of)
                .toList();
        Function<SwellSettings, Replay> files =
                reading.read(load, flags, streams().err());
        Optional<String> reason = why.read(flags);
        flags.require(
                canaryTime == null || canary != null,
                "--for",
                "must stand beside --canary; without it the change is for good",
                String.valueOf(canaryTime));
        Optional<Canary> tried = Optional.ofNullable(canary)
                .map(share -> new Canary(
                        flags.share("--canary", share, 0.5),
                        flags.duration("--for", Objects.requireNonNullElse(canaryTime, "5m"))));
        NodeConnection connection = node.connect(flags);
        ConfigurationFile read = SettingsFiles.read(file);
        boolean hasOnlyPools = read.hasOnlyPools();
        if (prune && hasOnlyPools) {
            throw BadInput.of("--prune", "needs a file that declares deployments, since it removes all others", file);
        }
        List<DeploymentConfig> deployments = hasOnlyPools
                ? List.of()
                : CheckedFiles.deployments(file, streams().err());
        Optional<Replay> recorded = load.isEmpty() ? Optional.empty() : Optional.of(files.apply(read.settings()));
        return apply(
                new Apply.Request(deployments, read.pools(), read.reportInterval(), prune, tried, reason),
                connection,
                recorded,
                limit);
    }

    private int apply(Apply.Request request, NodeConnection connection, Optional<Replay> recorded, Duration limit)
            throws NotDone {
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream());
        PrintStream text = node.json() ? discarded : streams().out();
        PrintStream answers = node.json() ? streams().out() : discarded;
        Apply apply = new Apply(request, connection, text);
        try {
            apply.preview(recorded, replay.contains(LAST_HOUR), dryRun ? answers : discarded);
            if (dryRun) {
                text.println("nothing was changed (--dry-run)");
                return ExitCode.OK;
            }
            apply.change(answers);
            connection.printWarnings(streams().err());
            return !wait || apply.await(limit) ? ExitCode.OK : ExitCode.FAILURE;
        } catch (JsonProcessingException _) {
            throw connection.unreadableAnswer();
        }
    }
}
