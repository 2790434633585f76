package io.swell.controller.fleet;

import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses hosts for new replicas of one deployment. Of the hosts that can be reached, do not leave and have room, it
 * takes the one with the fewest recent failed or long starts of the deployment: a broken host is also the emptiest one,
 * which would be chosen for ever. Hosts whose processors are used up come last. Then the zone with the fewest of its replicas
 * is taken. Within it first come hosts that stay anyway, over which replicas are spread: the one with the
 * fewest of its replicas, then with most room, then the first in order. Nodes of pools come last, by {@link Packing}.
 */
final class Placement {

    private final List<Host> candidates;
    private final ResourceAmounts need;
    private final Map<ProcessId, Integer> replicas = new HashMap<>();
    private final Map<String, Integer> inZones = new HashMap<>();
    private final Comparator<Host> order;

    Placement(
            Collection<Host> hosts,
            ResourceAmounts need,
            Collection<Replica> placed,
            ToIntFunction<ProcessId> failuresOn) {
        this.candidates = hosts.stream().filter(Host::takesReplicas).toList();
        this.need = need;
        placed.forEach(replica -> count(replica.host()));
        this.order = Comparator.<Host>comparingInt(host -> failuresOn.applyAsInt(host.id()))
                .thenComparing(Host::isUsedUp)
                .thenComparingInt(this::zoneRank)
                .thenComparingLong(host -> host.isRemovable() ? packingRank(host) : -1)
                .thenComparingInt(host -> replicas.getOrDefault(host.id(), 0))
                .thenComparing(Comparator.comparingDouble((Host host) -> host.roomFor(need))
                        .reversed())
                .thenComparing(Host::id);
    }

    private void count(Host host) {
        replicas.merge(host.id(), 1, Integer::sum);
        inZones.merge(host.node().zone(), 1, Integer::sum);
    }

    /** A zone is no reason to keep a node with scarce resources that the replica would leave unused. */
    private int zoneRank(Host host) {
        boolean isWasted = host.isRemovable()
                && !need.amounts().isEmpty()
                && Packing.scarceKinds(host.resources()) > Packing.scarceKinds(need);
        return isWasted ? Integer.MAX_VALUE : inZones.getOrDefault(host.node().zone(), 0);
    }

    /** Replicas that declare no resources are spread, since all of them would fit on one node. */
    private long packingRank(Host host) {
        if (need.amounts().isEmpty()) {
            return 0;
        }
        return Packing.rank(
                Packing.scarceKinds(host.resources()) - Packing.scarceKinds(need),
                !host.serves(),
                replicas.size() == 1 && replicas.getOrDefault(host.id(), 0) == 1,
                host.roomFor(need));
    }

    /** Chooses a host. The caller must add the replica to it before the next call. */
    Optional<Host> choose() {
        return choose(null);
    }

    /** @param reserved the host that the node planner has chosen for the replica; null for none */
    Optional<Host> choose(@Nullable ProcessId reserved) {
        Optional<Host> chosen = candidates.stream()
                .filter(host -> host.hasRoomFor(need))
                .min(
                        reserved == null
                                ? order
                                : Comparator.comparing((Host host) -> !host.id().equals(reserved))
                                        .thenComparing(order));
        chosen.ifPresent(this::count);
        return chosen;
    }

    /** Why no host fits, in words. */
    String shortage() {
        if (candidates.isEmpty()) {
            return "no host takes replicas now";
        }
        Map<String, Double> wanted = new TreeMap<>(need.amounts());
        Map<String, Double> missing = new TreeMap<>(wanted);
        missing.entrySet().removeIf(amount -> mostFree(amount.getKey()) >= amount.getValue());
        if (missing.isEmpty()) {
            return "no host has %s free together".formatted(words(wanted));
        }
        Map<String, Double> free = new TreeMap<>();
        missing.keySet().forEach(name -> free.put(name, Math.max(0, mostFree(name))));
        return "each needs %s, and no host has more than %s free".formatted(words(missing), words(free));
    }

    private double mostFree(String name) {
        return candidates.stream().mapToDouble(host -> host.free(name)).max().orElse(0);
    }

    static String words(Map<String, Double> amounts) {
        return amounts.entrySet().stream()
                .map(amount -> amount.getKey() + " " + number(amount.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String number(double amount) {
        double rounded = Math.round(amount * 1000) / 1000.0;
        return rounded == Math.rint(rounded) ? Long.toString((long) rounded) : Double.toString(rounded);
    }
}
