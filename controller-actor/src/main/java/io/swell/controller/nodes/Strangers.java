package io.swell.controller.nodes;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Kind;
import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks cluster members that match no machine in a provider's list: with a wrong {@code SWELL_NODE_ID}, of a pool that was renamed,
 * or without a pool. Any running machine that seems not to have joined may be one of them, and may be serving.
 */
final class Strangers {

    /** A listing may lag behind the cluster for so long before that is worth a word. */
    private static final long LAG_MICROS = 30 * Times.SECOND;

    /**
     * @param why it matches no machine, as the rest of a sentence about it
     * @param mayBeAny false for a member that is meant to be in no pool, unless a machine was ordered before it came
     */
    private record Stranger(HostState host, String why, boolean mayBeAny, long sinceMicros) {

        boolean mayRunOnMachineFrom(long micros) {
            return mayBeAny || sinceMicros >= micros;
        }

        String words() {
            return "the member " + host.process().address() + " " + why;
        }
    }

    private List<Stranger> strangers = List.of();

    void observe(List<HostState> hosts, Map<String, Pool> pools, long now) {
        Map<ProcessId, Long> since = new HashMap<>();
        strangers.forEach(stranger -> since.put(stranger.host().process(), stranger.sinceMicros()));
        strangers = new ArrayList<>();
        for (HostState host : hosts) {
            String why = host.phase() == Phase.SEALED ? "" : whyUnmatched(host, pools);
            if (!why.isEmpty()) {
                boolean mayBeAny =
                        host.kind() == Kind.OLDER || !host.node().pool().isEmpty();
                strangers.add(new Stranger(host, why, mayBeAny, since.getOrDefault(host.process(), now)));
            }
        }
    }

    private static String whyUnmatched(HostState host, Map<String, Pool> pools) {
        String name = host.node().pool();
        if (name.isEmpty()) {
            return host.kind() == Kind.MAY_RUN_CONTROLLER ? "" : "names no pool";
        }
        Pool pool = pools.get(name);
        if (pool == null) {
            return "names the pool " + Roster.shortened(name) + ", which is not configured";
        }
        if (!pool.isOwn() || pool.isMatched(host)) {
            return "";
        }
        return "has the id " + Roster.shortened(host.node().id())
                + (pool.roster.find(host.node().id()) == null
                        ? ", which the provider of " + name + " does not list"
                        : ", as another member has");
    }

    /** How many of them may run on a machine that was ordered, or last seen, at that time. */
    int mayRunOnMachineFrom(long micros) {
        return (int) strangers.stream()
                .filter(stranger -> stranger.mayRunOnMachineFrom(micros))
                .count();
    }

    /** Names one of these; empty if there is none. */
    String whoMayRunOnMachineFrom(long micros) {
        return strangers.stream()
                .filter(stranger -> stranger.mayRunOnMachineFrom(micros))
                .findFirst()
                .map(Stranger::words)
                .orElse("");
    }

    /** Names one that has claimed to be in the pool for a while; empty if there is none. */
    String whoClaims(String pool, long now) {
        return strangers.stream()
                .filter(stranger -> stranger.host().node().pool().equals(pool)
                        && stranger.host().reachable()
                        && now - stranger.sinceMicros() >= LAG_MICROS)
                .findFirst()
                .map(Stranger::words)
                .orElse("");
    }
}
