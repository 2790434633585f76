package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostNeed;
import io.swell.controller.fleet.hosts.HostRank;
import io.swell.controller.fleet.hosts.HostRank.Tenure;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.NodeFilter;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Chooses hosts for new replicas of one deployment, by {@link HostRank}, among those that pass every {@link NodeFilter}. */
final class Placement {

    private final Collection<Host> hosts;
    private final HostNeed need;
    private final int scarceKinds;
    private final Map<ProcessId, Integer> replicas = new HashMap<>();
    private final Map<String, Integer> inZones = new HashMap<>();
    private final ToIntFunction<ProcessId> failuresOn;

    /** @param hosts in order of process */
    Placement(Collection<Host> hosts, HostNeed need, Collection<Replica> placed, ToIntFunction<ProcessId> failuresOn) {
        this.hosts = hosts;
        this.need = need;
        this.scarceKinds = Packing.scarceKinds(need.reserved());
        placed.forEach(replica -> count(replica.host()));
        this.failuresOn = failuresOn;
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
                !need.reserved().amounts().isEmpty(),
                host.scarceKinds() - scarceKinds,
                inZones.getOrDefault(host.node().zone(), 0),
                replicas.getOrDefault(host.id(), 0),
                replicas.size() == 1 && replicas.containsKey(host.id()),
                host.roomFor(need.reserved()));
    }

    /** Chooses a host. The caller must add the replica to it before the next call. */
    Optional<Host> choose() {
        return choose(null);
    }

    /** @param destination the host that the node planner has chosen by the same rule, with all replicas of a node in view; null for none */
    Optional<Host> choose(@Nullable ProcessId destination) {
        Host best = null;
        HostRank bestRank = null;
        for (Host host : hosts) {
            // Most hosts of a large cluster are full, so that is asked first.
            if (host.hasCapacityFor(need) && NodeFilter.first(need, host).isEmpty()) {
                if (host.id().equals(destination)) {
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

    private NodeFilter objection(Host host) {
        return NodeFilter.first(need, host).orElse(NodeFilter.NO_CAPACITY);
    }

    /**
     * Why no host fits, in words: the objection to the host that comes closest. If a replica avoids a host that others could use, that is
     * the reason instead.
     */
    String shortage() {
        NavigableSet<NodeFilter> objections = new TreeSet<>(Set.of(NodeFilter.CLOSED));
        hosts.forEach(host -> objections.add(objection(host)));
        if (objections.contains(NodeFilter.CPU_SATURATED)) {
            return words(NodeFilter.CPU_SATURATED);
        }
        boolean keepsApart = objections.contains(NodeFilter.OTHER_NEIGHBOURS) && !isOrdinary();
        return words(keepsApart ? NodeFilter.OTHER_NEIGHBOURS : objections.last());
    }

    private boolean isOrdinary() {
        return need.neighbours().equals(Neighbours.ORDINARY);
    }

    /** Whether its shortage holds for all replicas of the same size. */
    boolean asksOnlyForSize() {
        return isOrdinary() && need.waives(NodeFilter.CPU_SATURATED);
    }

    private String words(NodeFilter objection) {
        return switch (objection) {
            case CLOSED -> "no node takes replicas now";
            case LACKS_HANDLER -> need.code().registered() == null ? words(NodeFilter.CLOSED) : missingHandler();
            case TOO_SMALL -> "each needs a node with " + Packing.words(need.declared());
            case OTHER_NEIGHBOURS ->
                isOrdinary() ? "all nodes are kept for other deployments" : "it needs a node without other deployments";
            case HEAP_FULL -> "the heap of every node is full";
            case CPU_SATURATED -> "the CPU of its nodes is saturated, and no other node has capacity";
            case NO_CAPACITY -> missingResources();
        };
    }

    private String missingHandler() {
        return hosts.stream().allMatch(host -> host.rejects(need.code()))
                ? (need.declared().amounts().containsKey(ResourceAmounts.SERVER)
                        ? "no node has connected its server"
                        : "no node has registered its handler, and the key handler names no class")
                : "no node with its handler takes replicas now";
    }

    private String missingResources() {
        Map<String, Double> missing = new HashMap<>(need.reserved().amounts());
        missing.entrySet().removeIf(amount -> mostFree(amount.getKey()) >= amount.getValue());
        if (missing.isEmpty()) {
            return "no node has %s free together".formatted(Packing.words(need.reserved()));
        }
        if (missing.containsKey(ResourceAmounts.SERVER)) {
            return "no further node serves callers";
        }
        Map<String, Double> free = new HashMap<>();
        missing.keySet().forEach(name -> free.put(name, Math.max(0, mostFree(name))));
        return "each needs %s, and no node has more than %s free"
                .formatted(Packing.words(missing), Packing.words(free));
    }

    private double mostFree(String name) {
        return hosts.stream()
                .filter(host -> objection(host) == NodeFilter.NO_CAPACITY)
                .mapToDouble(host -> host.free(name))
                .max()
                .orElse(0);
    }
}
