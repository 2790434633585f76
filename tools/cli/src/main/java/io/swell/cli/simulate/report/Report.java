package io.swell.cli.simulate.report;

import io.swell.cli.text.Figures;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.bound.LowerBound;
import io.swell.simulator.frontier.Frontier;
import io.swell.simulator.trace.LoadedTrace;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Everything that {@code swell simulate} prints or writes: the conditions of a simulation and its results.
 *
 * @param files the trace's
 * @param outcomes of all contenders with their default set-points, in order
 * @param bound lowest possible cost; empty if not requested
 * @param frontier of all contenders at their set-points; empty if not requested
 */
public record Report(
        List<Path> files,
        LoadedTrace trace,
        Conditions conditions,
        long seed,
        List<Outcome> outcomes,
        Optional<LowerBound> bound,
        Optional<Frontier> frontier) {

    /** Allowed share of late requests, in words. */
    static final String BUDGET = Math.round(100 * Outcome.VIOLATION_BUDGET) + " %";

    /** The simulation, in one line. */
    public String heading() {
        return String.format(
                Locale.ROOT,
                "%s: %s; %s, cold start %s, goal %s, %d warm, %d..%d replicas%s, seed %d",
                files.stream().map(Path::toString).collect(Collectors.joining(" ")),
                trace.summary(),
                conditions.slots() == 1 ? "1 slot" : conditions.slots() + " slots",
                Figures.seconds(conditions.coldStartSeconds()),
                Figures.seconds(conditions.sloSeconds()),
                conditions.bounded(conditions.warmReplicas()),
                conditions.minReplicas(),
                conditions.maxReplicas(),
                conditions.backend().equals(Backend.UNLIMITED)
                        ? ""
                        : ", bottleneck of " + conditions.backend().capacity(),
                seed);
    }

    /** The bound, in sentences. */
    public static List<String> sentences(LowerBound bound) {
        return List.of(
                "No plan with at most " + BUDGET + " late costs less than " + Figures.whole(bound.replicaSeconds())
                        + " replica-seconds (" + bound.basis() + ").",
                "Without any waiting, the lowest cost is " + Figures.whole(bound.withoutWaiting()) + ".");
    }
}
