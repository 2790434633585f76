package io.swell.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.ReplayText;
import io.swell.cli.settings.SettingsFiles;
import io.swell.cli.simulate.ClusterPlay;
import io.swell.cli.simulate.Replay;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.text.Json;
import io.swell.simulator.replay.Advice;
import io.swell.simulator.replay.Advisor;
import io.swell.simulator.replay.IdleAdvice;
import io.swell.simulator.replay.Replayer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swell advise}: looks for better autoscaling settings, by the load that a running node remembers or that files contain. */
@Command(
        name = "advise",
        description = {
            "Suggest settings that would have been cheaper, or had fewer late requests.",
            "Replays the last hour of a running cluster, or the load of --replay. Changes nothing."
        })
final class AdviseCommand extends Subcommand {

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "The deployment. Without it: the deployments for which min-replicas = 0 would free a node.")
    private @Nullable String name;

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            description =
                    "Simulate this recording, table or log with the deployment in --config, without a cluster; "
                            + "may be repeated for a recording's files. Without NAME: recordings, or NAME=FILE for each deployment.")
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
        if (name == null) {
            IdleAdvice advice = load.isEmpty() ? node.connect(flags).idleAdvice() : onIdleOfFiles(flags);
            return show(advice, ReplayText.lines(advice));
        }
        DeploymentId deployment = flags.deployment(name);
        Advice advice = load.isEmpty() ? node.connect(flags).advice(deployment) : ofFiles(flags);
        return show(advice, ReplayText.lines(advice));
    }

    private int show(Object advice, List<String> lines) throws JsonProcessingException {
        (node.json() ? List.of(Json.MAPPER.writeValueAsString(advice)) : lines)
                .forEach(streams().out()::println);
        return ExitCode.OK;
    }

    private IdleAdvice onIdleOfFiles(Flags flags) {
        List<ClusterPlay.Source> sources =
                load.stream().map(ClusterPlay.Source::of).toList();
        Function<SwellSettings, Replay> files = reading.read(
                sources.stream().map(ClusterPlay.Source::file).toList(),
                flags,
                streams().err());
        Path file = configuration(flags);
        CheckedFiles.deploymentsWithoutHandlers(file, streams().err()).forEach(CheckedFiles::requirePolicy);
        return files.apply(SettingsFiles.read(file).settings()).adviseOnIdle(sources);
    }

    private Path configuration(Flags flags) {
        Optional<Path> config = node.configuration(flags);
        flags.require(!node.hasUrl(), "--url", "must not stand beside --replay, which asks no node", "given");
        flags.check();
        return config.orElseThrow(() -> BadInput.of("--config", "must be given with --replay", null));
    }

    private Advice ofFiles(Flags flags) {
        Function<SwellSettings, Replay> files =
                reading.read(load, flags, streams().err());
        Path file = configuration(flags);
        DeploymentConfig present = CheckedFiles.choose(file, name, streams().err());
        CheckedFiles.requirePolicy(present);
        Replay replay = files.apply(SettingsFiles.read(file).settings());
        Replayer replayer = replay.of(present);
        if (!node.json()) {
            streams().out().println(ReplayText.coldStart(replay));
        }
        return new Advisor(replayer).advise();
    }
}
