package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostNeed;
import io.swell.controller.fleet.hosts.HostRank;
import io.swell.controller.fleet.hosts.HostRank.Tenure;
import io.swell.controller.fleet.hosts.NodeFilter;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.shared.id.ProcessId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Chooses hosts for new replicas of one deployment, by {@link HostRank}, among those that pass every {@link NodeFilter}. */
final class Placement {

    private final Collection<Host> hosts;
    private final HostNeed need;
    private final Map<ProcessId, Integer> replicas = new HashMap<>();
    private final Map<String, Integer> inZones = new HashMap<>();
    private final ToIntFunction<ProcessId> failuresOn;

    /** @param hosts in order of process */
    Placement(Collection<Host> hosts, HostNeed need, Collection<Replica> placed, ToIntFunction<ProcessId> failuresOn) {
        this.hosts = hosts;
        this.need = need;
        placed.forEach(replica -> count(replica.host()));
        this.failuresOn = failuresOn;
    }

    HostNeed need() {
        return need;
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
                Packing.scarceKinds(host.resources()) - Packing.scarceKinds(need.reserved()),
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

    /** What keeps the replica from the host that comes closest to taking it. */
    NodeFilter objection() {
        return hosts.stream()
                .map(this::objection)
                .max(Comparator.naturalOrder())
                .orElse(NodeFilter.CLOSED);
    }

    private NodeFilter objection(Host host) {
        return NodeFilter.first(need, host).orElse(NodeFilter.NO_CAPACITY);
    }

    /** Why no host fits, in words. */
    String shortage() {
        return switch (objection()) {
            case CLOSED, LACKS_CLASS, TOO_SMALL -> "no node takes replicas now";
            case OTHER_NEIGHBOURS -> "all nodes are kept for other deployments";
            case HEAP_FULL -> "the heap of every node is full";
            case CPU_SATURATED, NO_CAPACITY -> missingResources();
        };
    }

    private String missingResources() {
        Map<String, Double> missing = new HashMap<>(need.reserved().amounts());
        missing.entrySet().removeIf(amount -> mostFree(amount.getKey()) >= amount.getValue());
        if (missing.isEmpty()) {
            return "no node has %s free together".formatted(Packing.words(need.reserved()));
        }
        Map<String, Double> free = new HashMap<>();
        missing.keySet().forEach(name -> free.put(name, Math.max(0, mostFree(name))));
        return "each needs %s, and no node has more than %s free"
                .formatted(Packing.words(missing), Packing.words(free));
    }

    private double mostFree(String name) {
        return hosts.stream()
                .filter(host -> objection(host).compareTo(NodeFilter.OTHER_NEIGHBOURS) > 0)
                .mapToDouble(host -> host.free(name))
                .max()
                .orElse(0);
    }
}
