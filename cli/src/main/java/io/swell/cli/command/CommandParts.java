package io.swell.cli.command;

import io.swell.cli.decide.DecisionLines.Answer;
import io.swell.cli.demo.DemoOptions;
import io.swell.cli.operate.ApplyOptions;
import io.swell.cli.operate.OperateOptions;
import io.swell.cli.simulate.SimulateOptions;
import io.swell.controller.decision.DecisionDryRun.Step;
import io.swell.shared.config.DeploymentConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The functions behind the commands. Each may throw {@link io.swell.shared.input.BadInput} before it starts anything.
 *
 * @param deployments reads and checks a file of deployments
 * @param dryRun decides for one deployment
 * @param simulate plays a trace and prints the result; returns the exit code
 * @param node runs a node until it ends; returns the exit code
 * @param demo runs the demo; returns the exit code
 * @param operate sends a request to a node and prints the answer; returns the exit code
 * @param apply changes the deployments of a running cluster; returns the exit code
 */
public record CommandParts(
        Function<Path, List<DeploymentConfig>> deployments,
        Function<DeploymentConfig, Function<Step, Answer>> dryRun,
        ToIntFunction<SimulateOptions> simulate,
        ToIntFunction<NodeOptions> node,
        ToIntFunction<DemoOptions> demo,
        ToIntFunction<OperateOptions> operate,
        ToIntFunction<ApplyOptions> apply) {}
