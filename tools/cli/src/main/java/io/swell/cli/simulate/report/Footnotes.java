package io.swell.cli.simulate.report;

import io.swell.cli.text.Figures;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.swell.ClusterSimulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The sentences below the tables of a simulation: which requests have failed, and what it has assumed. */
public final class Footnotes {

    private Footnotes() {}

    public static List<String> of(List<Outcome> outcomes, List<ClusterSimulation.Load> loads) {
        List<String> lines = new ArrayList<>();
        List<String> failed = outcomes.stream()
                .filter(each -> each.timedOut() > 0)
                .map(each -> Figures.whole(each.timedOut()) + " (" + each.policy() + ")")
                .toList();
        if (!failed.isEmpty()) {
            lines.add("Requests that got no slot before their timeout (--timeout), and count as late: "
                    + String.join(", ", failed) + ".");
        }
        loads.stream()
                .filter(load -> load.trace().size() > 0)
                .flatMap(load ->
                        load.conditions().isServer() ? Stream.of(server(load), cpu(load)) : Stream.of(cpu(load)))
                .distinct()
                .forEach(lines::add);
        return lines;
    }

    private static String server(ClusterSimulation.Load load) {
        Conditions node = load.conditions();
        String choice = switch (node.callers().balancer().orElseThrow()) {
            case SLOW_START -> "takes turns, with a slow start of twice the warm-up";
            case IN_TURN -> "takes turns";
            case RANDOM -> "picks a random node";
            default -> "picks the least busy node";
        };
        String limit = load.deployment().measuresSlots()
                ? node.slots() + " threads"
                : "a limit of " + node.slots() + " requests";
        if (node.backend().isLocal()) {
            limit += " and " + node.backend().capacity() + " connections";
        } else if (load.deployment().measuresSlots()) {
            limit += " and no connection pool (--bottleneck N/node)";
        }
        return "In all fleets, a node of " + load.deployment().id() + " has " + limit + ", and the load balancer "
                + choice + ".";
    }

    private static String cpu(ClusterSimulation.Load load) {
        if (load.trace().hasCpu()) {
            return "With a CPU time, a request's wait includes that for a CPU or a bottleneck.";
        }
        return load.conditions().isServer()
                ? "Without a CPU time (--cpu), no request waits for a CPU, and an HPA sees busy threads instead."
                : "Without a CPU time (--cpu), a replica's slots are assumed to just fill its CPU, and auto counts as 5.";
    }
}
