package io.swell.controller.fleet;

import io.swell.controller.fleet.HostRank.Tenure;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses hosts for new replicas of one deployment, by {@link HostRank}, among those that can be reached, do not leave and have room. */
final class Placement {

    private final List<Host> candidates;
    private final ResourceAmounts need;
    private final Map<ProcessId, Integer> replicas = new HashMap<>();
    private final Map<String, Integer> inZones = new HashMap<>();
    private final ToIntFunction<ProcessId> failuresOn;
    private Predicate<Host> isAllowed = any -> true;

    Placement(
            Collection<Host> hosts,
            ResourceAmounts need,
            Collection<Replica> placed,
            ToIntFunction<ProcessId> failuresOn) {
        this.candidates = hosts.stream()
                .filter(Host::takesReplicas)
                .sorted(Comparator.comparing(Host::id))
                .toList();
        this.need = need;

        placed.forEach(replica -> count(replica.host()));
        this.failuresOn = failuresOn;
    }

    /** Tested at each choice, since other deployments are placed in between. */
    Placement among(Predicate<Host> allowed) {
        isAllowed = allowed;
        return this;
    }

    private void count(Host host) {
        replicas.merge(host.id(), 1, Integer::sum);
        inZones.merge(host.node().zone(), 1, Integer::sum);
    }

    private HostRank rank(Host host) {
        return new HostRank(
                failuresOn.applyAsInt(host.id()),
                host.isRetiring(),
                host.isUsedUp(),
                Tenure.of(host.isRemovable(), host.isRemovable() && (host.serves() || host.isKept())),
                !need.amounts().isEmpty(),
                Packing.scarceKinds(host.resources()) - Packing.scarceKinds(need),
                inZones.getOrDefault(host.node().zone(), 0),
                replicas.getOrDefault(host.id(), 0),
                replicas.size() == 1 && replicas.containsKey(host.id()),
                host.roomFor(need));
    }

    /** Chooses a host. The caller must add the replica to it before the next call. */
    Optional<Host> choose() {
        return choose(null);
    }

    /** @param reserved the host that the node planner has chosen by the same rule, with all replicas of a node in view; null for none */
    Optional<Host> choose(@Nullable ProcessId reserved) {
        Host best = null;
        HostRank bestRank = null;
        for (Host host : candidates) {
            if (host.hasRoomFor(need) && isAllowed.test(host)) {
                if (host.id().equals(reserved)) {
                    best = host;
                    break;
                }
                HostRank rank = rank(host);
                if (bestRank == null || rank.compareTo(bestRank) < 0) {
                    best = host;
                    bestRank = rank;
                }
            }
        }
        Optional<Host> chosen = Optional.ofNullable(best);
        chosen.ifPresent(this::count);
        return chosen;
    }

    /** Why no host fits, in words. */
    String shortage() {
        if (candidates.isEmpty()) {
            return "no node takes replicas now";
        }
        if (candidates.stream().noneMatch(isAllowed)) {
            return "all nodes are kept for other deployments";
        }
        if (candidates.stream().filter(isAllowed).allMatch(Host::isFull)) {
            return "the heap of every node is full";
        }
        Map<String, Double> wanted = new TreeMap<>(need.amounts());
        Map<String, Double> missing = new TreeMap<>(wanted);
        missing.entrySet().removeIf(amount -> mostFree(amount.getKey()) >= amount.getValue());
        if (missing.isEmpty()) {
            return "no node has %s free together".formatted(words(wanted));
        }
        Map<String, Double> free = new TreeMap<>();
        missing.keySet().forEach(name -> free.put(name, Math.max(0, mostFree(name))));
        return "each needs %s, and no node has more than %s free".formatted(words(missing), words(free));
    }

    private double mostFree(String name) {
        return candidates.stream()
                .filter(isAllowed)
                .mapToDouble(host -> host.free(name))
                .max()
                .orElse(0);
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
