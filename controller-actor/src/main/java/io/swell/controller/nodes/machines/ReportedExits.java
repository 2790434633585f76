package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.TrackedMachine.Stage;
import io.swell.provider.NodeListing;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out from the provider's listings which members of one pool have ended, and which of them have crashed. */
public final class ReportedExits {

    /** A process that the provider reports as ended is unreachable within this time. Otherwise the report was of an earlier one. */
    private static final long CONFIRMATION_MICROS = 15 * Times.SECOND;

    /** Members whose exit the provider has reported, or whose machine it no longer lists, and since when. */
    private final Map<ProcessId, Long> reportedEnded = new HashMap<>();

    private final Set<ProcessId> ended = new HashSet<>();
    private final List<NodeListing.Exit> crashes = new ArrayList<>();
    private Set<NodeListing.Exit> knownExits = Set.of();

    ReportedExits() {}

    /**
     * The exits in the first listing may be of any age, and are passed over: no machine is tracked yet.
     *
     * @param listed the ids of the listing's nodes
     */
    void listed(NodeListing listing, Set<String> listed, Map<String, TrackedMachine> machines, long now) {
        for (NodeListing.Exit exit : listing.exits()) {
            TrackedMachine machine = machines.get(exit.node());
            if (machine != null && !knownExits.contains(exit)) {
                take(exit, machine, listed.contains(exit.node()), now);
            }
        }
        knownExits = Set.copyOf(listing.exits());
    }

    private void take(NodeListing.Exit exit, TrackedMachine machine, boolean isListed, long now) {
        HostState host = machine.host();
        if (host != null && !isListed && host.phase() != Phase.LEAVING) {
            ended.add(host.process()); // no later process can have its id
        } else if (host != null) {
            reportedEnded.put(host.process(), now);
        }
        machine.exited();
        if (machine.stage() != Stage.ORDERED && exit.isCrash()) {
            machine.crashed();
            crashes.add(exit);
        }
    }

    /** The provider no longer lists the machine. */
    void unlisted(TrackedMachine machine, long now) {
        HostState host = machine.host();
        if (host != null) {
            reportedEnded.put(host.process(), now);
        }
    }

    /** A reported exit is proved when the process becomes unreachable. */
    void confirm(List<HostState> hosts, long now) {
        reportedEnded.values().removeIf(since -> now - since > CONFIRMATION_MICROS);
        for (HostState host : hosts) {
            if (!host.reachable() && reportedEnded.remove(host.process()) != null) {
                ended.add(host.process());
            }
        }
    }

    boolean awaitsConfirmation(ProcessId process) {
        return reportedEnded.containsKey(process);
    }

    /** The crashes of members that the provider has reported since the last call. */
    public List<NodeListing.Exit> takeCrashes() {
        List<NodeListing.Exit> taken = List.copyOf(crashes);
        crashes.clear();
        return taken;
    }

    /** The members that the provider has proved to have ended since the last call. The cluster need not wait for them. */
    public Set<ProcessId> takeEnded() {
        Set<ProcessId> taken = Set.copyOf(ended);
        ended.clear();
        return taken;
    }
}
