package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.shared.id.ProcessId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the members that name a pool but run on none of its machines, such as preview pods from the same template. The load balancer may
 * send them nothing, and their owner may end them at any time, so they are no capacity.
 *
 * <p>An unlisted member may instead have a wrong id, on a listed machine that seems not to have joined. So it is foreign only when all
 * such machines have joined or are gone.
 */
final class ForeignMembers {

    /** The first listing after a member has joined may have begun before. */
    private static final int LISTINGS_AWAITED = 2;

    /** By unlisted member, how many listings had come when it was first seen. */
    private final Map<ProcessId, Long> seenAt = new HashMap<>();

    /** By unlisted member, the ids of the machines on which it may run. */
    private final Map<ProcessId, Set<String>> candidates = new HashMap<>();

    void observe(List<HostState> members, MachineTracker machines, long listings) {
        Set<ProcessId> unlisted = members.stream()
                .filter(host -> host.kind() == HostKind.PLAIN
                        && machines.find(host.node().id()) == null)
                .map(HostState::process)
                .collect(Collectors.toSet());
        seenAt.keySet().retainAll(unlisted);
        candidates.keySet().retainAll(unlisted);
        if (unlisted.isEmpty()) {
            return;
        }
        Set<String> unclaimed = machines.all().stream()
                .filter(machine -> machine.runs() || machine.problem().isEmpty())
                .map(TrackedMachine::id)
                .collect(Collectors.toCollection(HashSet::new));
        members.forEach(host -> unclaimed.remove(host.node().id()));
        for (ProcessId member : unlisted) {
            long since = seenAt.computeIfAbsent(member, first -> listings);
            if (listings >= since + LISTINGS_AWAITED && machines.orders.coming() == 0) {
                candidates
                        .computeIfAbsent(member, first -> new HashSet<>(unclaimed))
                        .retainAll(unclaimed);
            }
        }
    }

    boolean contains(HostState host) {
        Set<String> machines = candidates.get(host.process());
        return machines != null && machines.isEmpty();
    }
}
