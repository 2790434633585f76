package io.swell.cli.simulate;

import io.swell.cli.table.TraceFiles;
import io.swell.cli.table.TraceOptions;
import io.swell.cli.text.Figures;
import io.swell.cli.text.TextTable;
import io.swell.node.page.view.WhatIfView.Run;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ServiceLevelConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.SwellPolicy;
import io.swell.simulator.trace.ServiceLaw;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Shows what a configuration change would have cost, and how many requests would have been late: plays recorded load
 * with the present and with the proposed configuration. The results are those of {@code simulate} for the same file,
 * load and cold start.
 *
 * @param files recorded load, or one table
 * @param service times, for load that has none
 * @param columns of a table, by the name that each is to be read as
 * @param coldStart of a replica
 * @param process settings of the controller and of load reports
 * @param warnings receives a sentence for each gap in the load
 */
public record Replay(
        List<Path> files,
        Optional<ServiceLaw> service,
        Map<String, String> columns,
        Duration coldStart,
        SwellSettings process,
        Consumer<String> warnings) {

    /** A longer wait counts as late if {@code slo.wait} is not set; about what a person notices. */
    private static final Duration USUAL_WAIT = Duration.ofMillis(500);

    private static final long SEED = 1;

    /**
     * Plays both configurations. Returns a table of the results below a line with the conditions.
     *
     * @throws io.swell.shared.input.BadInput if the files have no load of this deployment
     */
    public List<String> compare(DeploymentConfig present, DeploymentConfig proposed) {
        Duration lateAfter = proposed.autoscaling()
                .sloWait()
                .or(() -> present.autoscaling().sloWait())
                .orElse(USUAL_WAIT);
        List<String> lines = new ArrayList<>();
        lines.add("    replayed; replicas start in " + Figures.seconds(seconds(coldStart))
                + " (--cold-start), and a request is late after " + Figures.seconds(seconds(lateAfter)));
        Trace load = load(proposed.id());
        lines.addAll(table(run(play(load, present, lateAfter)), run(play(load, proposed, lateAfter))));
        return lines;
    }

    /** Reads the load as {@code simulate} does with its default seed, which first draws a phase. */
    Trace load(DeploymentId deployment) {
        SplittableRandom random = new SplittableRandom(SEED);
        random.nextDouble();
        return TraceFiles.read(files, new TraceOptions(deployment, service, columns), random.split(), warnings)
                .trace();
    }

    /** Uses the default seed of {@code simulate}. */
    Outcome play(Trace load, DeploymentConfig deployment, Duration lateAfter) {
        double phase = new SplittableRandom(SEED).nextDouble();
        AutoscalingConfig autoscaling = deployment.autoscaling();
        DeploymentConfig promised = autoscaling.sloWait().isPresent()
                ? deployment
                : deployment.with(autoscaling.withSlo(new ServiceLevelConfig(
                        Optional.of(lateAfter), autoscaling.slo().violations())));
        int slots = deployment.maxOngoingRequests();
        Conditions conditions = new Conditions(
                slots,
                coldStart,
                lateAfter,
                autoscaling.minReplicas(),
                autoscaling.maxReplicas(),
                Conditions.warmReplicas(load, slots));
        return new SwellPolicy(autoscaling.policy(), promised, process.controller(), process.metricsPusher(), phase)
                .play(load, conditions);
    }

    private static Run run(Outcome outcome) {
        return new Run(
                outcome.replicaSeconds(),
                outcome.violationRate(),
                outcome.waitP99(),
                outcome.peakReplicas(),
                outcome.scaleEvents(),
                List.of());
    }

    /** The table with the results of both configurations. */
    public static List<String> table(Run present, Run proposed) {
        TextTable table =
                new TextTable("", ">late", ">wait p99", ">replica-seconds", ">of present", ">changes", ">most");
        row(table, "present", present, present);
        row(table, "proposed", proposed, present);
        return table.lines().stream().map(line -> "    " + line).toList();
    }

    private static void row(TextTable table, String name, Run run, Run present) {
        table.row(
                name,
                Figures.percent(run.late()),
                Figures.seconds(run.waitP99()),
                Figures.whole(run.replicaSeconds()),
                Figures.ratio(run.replicaSeconds(), present.replicaSeconds()),
                run.changes(),
                run.peak());
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
