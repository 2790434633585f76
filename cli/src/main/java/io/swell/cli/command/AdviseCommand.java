package io.swell.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.ReplayText;
import io.swell.cli.simulate.Replay;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.Json;
import io.swell.simulator.replay.Advice;
import io.swell.simulator.replay.Advisor;
import io.swell.simulator.replay.Replayer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Looks for better autoscaling settings, at a node or in files. */
@Command(
        name = "advise",
        description = {
            "Suggest settings that would have been cheaper, or had fewer late requests.",
            "Replays the last hour of a running cluster, or the load of --replay. Changes nothing."
        })
final class AdviseCommand extends Subcommand {

    @Parameters(paramLabel = "NAME", description = "The deployment.")
    private String name = "";

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            description = "Play this recording, table or log with the deployment in --config, without a cluster; "
                    + "may be repeated for a recording's files.")
    private List<Path> load = new ArrayList<>();

    @Mixin
    private ReplayOptions reading = new ReplayOptions();

    @Mixin
    @SuppressWarnings("unused") // acts when picocli reads the flag
    private UserClasses classes = new UserClasses();

    @Mixin
    private NodeChoice node = new NodeChoice();

    @Override
    public Integer call() throws NotDone, JsonProcessingException {
        Flags flags = new Flags();
        DeploymentId deployment = flags.deployment(name);
        Advice advice = load.isEmpty() ? node.connect(flags).advice(deployment) : ofFiles(flags);
        if (node.json()) {
            streams().out().println(Json.MAPPER.writeValueAsString(advice));
        } else {
            ReplayText.lines(advice).forEach(streams().out()::println);
        }
        return ExitCode.OK;
    }

    private Advice ofFiles(Flags flags) {
        Function<SwellSettings, Replay> files =
                reading.read(load, flags, streams().err());
        Optional<Path> config = node.configuration(flags);
        flags.require(!node.hasUrl(), "--url", "must not stand beside --replay, which asks no node", "given");
        flags.check();
        Path file = config.orElseThrow(() -> BadInput.of("--config", "must be given with --replay", null));
        DeploymentConfig present = CheckedFiles.choose(file, name, streams().err());
        CheckedFiles.requirePolicy(present);
        Replay replay = files.apply(ConfigurationFile.read(file).settings());
        Replayer replayer = replay.of(present);
        if (!node.json()) {
            streams().out().println(ReplayText.coldStart(replay));
        }
        return new Advisor(replayer).advise();
    }
}
