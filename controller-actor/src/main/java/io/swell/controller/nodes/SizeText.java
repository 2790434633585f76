package io.swell.controller.nodes;

import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.planning.Layout;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Gives the reason for a pool's size in one sentence: the CPUs in use, their reserve, and the nodes. */
final class SizeText {
    private SizeText() {}

    /** For example "5.2 CPUs are in use and 4.9 in reserve, which takes 3 nodes of 4 CPUs". Empty if its nodes offer no CPU. */
    static String of(Pool pool, Layout layout, int wanted) {
        double size = Packing.cpu(pool.size());
        if (size == 0) {
            return "";
        }
        List<Held> replicas =
                pool.hosts().stream().flatMap(host -> host.replicas().stream()).toList();
        if (!replicas.isEmpty() && replicas.stream().allMatch(Held::isServer)) {
            return "the pool needs " + plural(wanted, "node")
                    + (pool.fewestNodes() >= wanted
                            ? " because " + ReasonText.of(pool.whyFewest())
                            : " for the requests of "
                                    + replicas.stream()
                                            .map(held -> held.deployment().name())
                                            .distinct()
                                            .sorted()
                                            .collect(Collectors.joining(" and "))
                                    + (pool.spare() > 0 ? ", with its spare capacity" : ""));
        }
        double used = 0;
        Map<String, Double> held = new TreeMap<>();
        for (HostState host : pool.hosts()) {
            used += host.serves() ? host.use().map(HostUse::cpu).orElse(0.0) : 0;
            host.replicas().stream()
                    .filter(Held::serving)
                    .forEach(replica -> replica.resources()
                            .amounts()
                            .forEach((name, amount) -> held.merge(name, amount, Double::sum)));
        }
        double reserved = held.getOrDefault(Packing.CPU, 0.0);
        int byCpu = Math.min(wanted, Math.max(held.isEmpty() ? 0 : 1, nodes(reserved, size)));
        String cpus = held.isEmpty()
                ? "no replica reserves resources here"
                : String.format(
                        Locale.ROOT,
                        "%.1f CPUs are in use and %.1f in reserve, which takes %s of %s",
                        used,
                        Math.max(0, reserved - used),
                        plural(byCpu, "node"),
                        Packing.amount(Packing.CPU, size) + (size == 1 ? " CPU" : " CPUs"));
        return wanted > byCpu
                ? cpus + "; the pool needs " + plural(wanted, "node") + " " + whyMore(pool, layout, held, byCpu, wanted)
                : cpus;
    }

    private static String whyMore(Pool pool, Layout layout, Map<String, Double> held, int byCpu, int wanted) {
        if (pool.fewestNodes() >= wanted) {
            return "because " + ReasonText.of(pool.whyFewest());
        }
        if (layout.awaitsReplicas(pool)) {
            return "with the replicas that have yet to start";
        }
        String fullest = "";
        int most = byCpu;
        for (Map.Entry<String, Double> amount : held.entrySet()) {
            int nodes = nodes(
                    amount.getValue(), pool.size().amounts().getOrDefault(amount.getKey(), Double.POSITIVE_INFINITY));
            if (nodes > most && !amount.getKey().equals(Packing.CPU)) {
                fullest = amount.getKey();
                most = nodes;
            }
        }
        if (!fullest.isEmpty()) {
            return fullest.equals(ResourceAmounts.SERVER) ? "for its servers" : "for the replicas' " + fullest;
        }
        return pool.spare() > 0 ? "with its spare capacity" : "since the replicas do not fit on fewer";
    }

    private static int nodes(double amount, double size) {
        return (int) Math.ceil(amount / size - 1e-9);
    }

    private static String plural(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
