package io.swell.node.page;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.swell.node.page.view.WhatIfView;
import io.swell.node.page.view.WhatIfView.Run;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.DeploymentHistory;
import io.swell.shared.protocol.DeploymentHistory.Measure;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.SwellPolicy;
import io.swell.simulator.trace.HistoryTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Replays the last hour of a deployment twice with the same requests: with its present configuration, which shows how
 * exact the replay is, and with other settings.
 */
final class WhatIf {

    /** A longer wait counts as late if {@code slo.wait} is not set; about what a person notices. */
    private static final Duration USUAL_WAIT = Duration.ofMillis(500);

    private static final long SEED = 1;

    private final DeploymentId deployment;
    private final List<DeploymentHistory> past;
    private final long startMillis;
    private final double seconds;

    /**
     * A replay of remembered load.
     *
     * @param past parts that follow each other, in which a controller watched
     * @param knownMillis until when everything is known
     */
    WhatIf(DeploymentId deployment, List<DeploymentHistory> past, long knownMillis) {
        this.deployment = deployment;
        this.past = past;
        this.startMillis = firstWatchedMillis(past, knownMillis);
        this.seconds = (knownMillis - startMillis) / 1e3;
    }

    /**
     * Runs both simulations.
     *
     * @param config of this process
     * @param changes values by key, such as {@code upscale-delay}; {@code null} unsets a key, and a list is in JSON
     * @throws InvalidConfiguration if the changes break a rule; names all problems
     * @throws io.swell.shared.input.BadInput if no request came
     */
    WhatIfView play(Config config, Map<String, String> changes) {
        SwellSettings present = SwellSettings.fromConfig(config);
        SwellSettings proposed = proposed(config, changes);
        Trace trace = HistoryTrace.of(deployment, past, startMillis, new SplittableRandom(SEED));
        Optional<Duration> promised = configured(present).autoscaling().sloWait();
        Duration lateAfter = promised.orElse(USUAL_WAIT);
        ReplicaLine presentLine = new ReplicaLine();
        ReplicaLine proposedLine = new ReplicaLine();
        Outcome presentOutcome = play(present, trace, lateAfter, presentLine);
        Outcome proposedOutcome = play(proposed, trace, lateAfter, proposedLine);
        double until = Math.min(seconds, Math.min(presentLine.end(), proposedLine.end()));
        List<Step> played = steps(until);
        return new WhatIfView(
                played.stream()
                        .mapToDouble(step -> step.amount(Measure.WATCHED))
                        .sum(),
                lateAfter.toNanos() / 1e9,
                played.stream().mapToDouble(WhatIf::provisioned).sum(),
                promised.isEmpty() ? null : lateShare(played),
                run(presentOutcome, presentLine, played),
                run(proposedOutcome, proposedLine, played),
                played.stream()
                        .map(step -> startMillis / 1_000 + (long) step.from())
                        .toList(),
                hocon(changes));
    }

    /** Problems name settings as the question does, without their section, and without a file, for there is none. */
    private SwellSettings proposed(Config config, Map<String, String> changes) {
        try {
            return SwellSettings.fromConfig(with(config, changes));
        } catch (InvalidConfiguration e) {
            throw new InvalidConfiguration(e.problems().stream()
                    .map(problem -> new ConfigProblem(
                            problem.key().replaceFirst("^swell\\.deployments\\.[^.]+\\.(autoscaling\\.)?", ""),
                            problem.rule(),
                            problem.value(),
                            ""))
                    .toList());
        }
    }

    private Config with(Config config, Map<String, String> changes) {
        Config changed = config;
        for (Map.Entry<String, String> change : changes.entrySet()) {
            changed = changed.withValue(
                    ConfigurationFile.fullKey(deployment, change.getKey()),
                    DeploymentText.value(change.getValue(), "what if"));
        }
        return changed;
    }

    private DeploymentConfig configured(SwellSettings settings) {
        return settings.deployments().stream()
                .filter(each -> each.id().equals(deployment))
                .findFirst()
                .orElseThrow();
    }

    private Outcome play(SwellSettings settings, Trace trace, Duration lateAfter, ReplicaLine line) {
        DeploymentConfig config = configured(settings);
        Conditions conditions = new Conditions(
                config.maxOngoingRequests(),
                startTime(),
                lateAfter,
                config.autoscaling().minReplicas(),
                config.autoscaling().maxReplicas(),
                (int) Math.round(firstRunning()));
        return new SwellPolicy(
                        config.autoscaling().policy(), config, settings.controller(), settings.metricsPusher(), 0.5)
                .play(trace, conditions, line);
    }

    /**
     * Estimates how long replicas took to start: replica-seconds spent on starts, divided by the number of replicas
     * added.
     */
    private Duration startTime() {
        double started = 0;
        double before = firstRunning();
        for (Step step : steps(seconds)) {
            double running = step.mean(Measure.RUNNING);
            started += Math.max(0, running - before);
            before = running;
        }
        double spent = steps(seconds).stream()
                .mapToDouble(step -> step.amount(Measure.STARTING))
                .sum();
        return started < 1 ? Duration.ZERO : Duration.ofMillis(Math.round(1_000 * spent / started));
    }

    private double firstRunning() {
        return steps(seconds).stream()
                .findFirst()
                .map(step -> step.mean(Measure.RUNNING))
                .orElse(0.0);
    }

    /** Counts only times with a controller, like the history of the real replicas. */
    private static Run run(Outcome outcome, ReplicaLine line, List<Step> played) {
        List<Double> means = played.stream()
                .map(step -> line.seconds(step.from(), step.from() + step.seconds()) / step.seconds())
                .toList();
        double replicaSeconds = 0;
        for (int i = 0; i < played.size(); i++) {
            replicaSeconds += means.get(i) * played.get(i).amount(Measure.WATCHED);
        }
        return new Run(
                replicaSeconds,
                outcome.violationRate(),
                outcome.waitP99(),
                outcome.peakReplicas(),
                outcome.scaleEvents(),
                means.stream().map(mean -> Math.round(mean * 100) / 100.0).toList());
    }

    /** One step of the past, in seconds from the start. */
    private record Step(DeploymentHistory part, int index, double from) {

        double seconds() {
            return part.stepMillis() / 1e3;
        }

        double amount(Measure measure) {
            return part.amount(index, measure);
        }

        double mean(Measure measure) {
            return amount(Measure.WATCHED) == 0 ? 0 : amount(measure) / amount(Measure.WATCHED);
        }
    }

    private static double lateShare(List<Step> steps) {
        double arrivals = steps.stream()
                .mapToDouble(step -> step.amount(Measure.ARRIVALS))
                .sum();
        double late =
                steps.stream().mapToDouble(step -> step.amount(Measure.LATE)).sum();
        return arrivals == 0 ? 0 : Math.min(1, late / arrivals);
    }

    private static double provisioned(Step step) {
        return step.amount(Measure.RUNNING) + step.amount(Measure.STARTING) + step.amount(Measure.DRAINING);
    }

    /** The steps that end before this time. */
    private List<Step> steps(double until) {
        List<Step> steps = new ArrayList<>();
        for (DeploymentHistory part : past) {
            for (int i = 0; i < part.steps(); i++) {
                Step step = new Step(part, i, (part.startMillis() + (long) i * part.stepMillis() - startMillis) / 1e3);
                if (step.from() >= 0 && step.from() + step.seconds() <= until) {
                    steps.add(step);
                }
            }
        }
        return steps;
    }

    private static long firstWatchedMillis(List<DeploymentHistory> past, long knownMillis) {
        for (DeploymentHistory part : past) {
            for (int i = 0; i < part.steps(); i++) {
                if (part.amount(i, Measure.WATCHED) > 0) {
                    return part.startMillis() + (long) i * part.stepMillis();
                }
            }
        }
        return knownMillis;
    }

    private String hocon(Map<String, String> changes) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(changes).forEach((key, value) -> text.append(ConfigurationFile.fullKey(deployment, key))
                .append(" = ")
                .append(value.matches("[A-Za-z0-9.-]+%?|\\[.*") ? value : ConfigUtil.quoteString(value))
                .append('\n'));
        return text.toString();
    }
}
