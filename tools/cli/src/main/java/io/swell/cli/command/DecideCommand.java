package io.swell.cli.command;

import io.swell.cli.decide.DecisionLines;
import io.swell.cli.decide.DecisionLines.Answer;
import io.swell.controller.decision.Decision;
import io.swell.controller.decision.DecisionDryRun;
import io.swell.controller.status.DecisionText;
import io.swell.shared.config.DeploymentConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swell decide}: prints the scaling decisions for loads that it reads from standard input, without a cluster. */
@Command(
        name = "decide",
        description = "Show what the controller would decide for given load, step by step.",
        footer = {
            "",
            "Reads one JSON object a line from standard input and answers each with one:",
            "  in   {\"at\": 12.5, \"ongoing\": 40.0, \"queued\": 10.0, \"running\": 4, \"target\": 4}",
            "  out  {\"at\": 12.5, \"desired\": 20.0, \"target\": 4, \"reason\": \"...\"}",
            "at: seconds. ongoing: requests, averaged over the look-back period; or instead",
            "load: requests ongoing from now until the next line, which are averaged for you.",
            "Defaults: queued is 0, target is the last decision, and running is the target.",
            "Decisions that are due between two lines are made too, unless the second has a target."
        })
final class DecideCommand extends Subcommand {

    @Option(names = "--config", required = true, paramLabel = "FILE", description = "File of deployments.")
    private Path config = Path.of("");

    @Option(names = "--deployment", paramLabel = "NAME", description = "Which one, if the file has several.")
    private @Nullable String deployment;

    @Mixin
    @SuppressWarnings("unused") // acts when picocli reads the flag
    private UserClasses classes = new UserClasses();

    @Override
    public Integer call() throws IOException {
        DeploymentConfig chosen =
                CheckedFiles.choose(config, deployment, streams().err());
        CheckedFiles.requirePolicy(chosen);
        DecisionDryRun dryRun = new DecisionDryRun(chosen);
        new DecisionLines(step -> answer(dryRun, step), streams().out())
                .answerAll(streams().in());
        return ExitCode.OK;
    }

    private static Answer answer(DecisionDryRun dryRun, DecisionDryRun.Step step) {
        dryRun.catchUp(step);
        Decision decision = dryRun.decide(step);
        return new Answer(decision.desired(), decision.target(), DecisionText.of(decision));
    }
}
