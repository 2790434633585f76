package io.swell.node.membership;

import io.swell.controller.nodes.providers.ListedMachines;
import io.swell.node.membership.MemberView.Node;
import io.swell.shared.protocol.SeedCommand.Profile;
import java.util.List;
import java.util.Set;

/**
 * Gets the proof that silent members have ended, from the lists of the providers and of the platform. Only controller nodes have providers.
 * Another node names the machines that it misses in its questions, and a controller node answers even before it has joined.
 */
final class EndedHosts {

    private static final long LIST_EVERY_MILLIS = 3_000;

    /** An older list may lack a machine that was launched since. */
    private static final long LIST_HOLDS_MILLIS = 6_000;

    /** Keeps a question within one message. The rest follows once these are proved. */
    private static final int MOST_NAMED = 300;

    private final MembershipActions actions;
    private final RollCall roll;
    private final Profiles profiles;
    private final boolean hasPools;
    /** A pod on a lost machine may stay listed for hours. */
    private final ListPace pace = new ListPace(10, 60_000);

    private List<Node> awaitingProof = List.of();
    private List<Node> silent = List.of();
    private ListedMachines machines = ListedMachines.NONE;
    private long listedMillis = Long.MIN_VALUE;
    private boolean isListingMachines;
    private boolean isListingHosts;

    /** The members that were silent before the platform was asked. */
    private List<Node> askedAbout = List.of();

    EndedHosts(MembershipActions actions, RollCall roll, Profiles profiles, boolean hasPools) {
        this.actions = actions;
        this.roll = roll;
        this.profiles = profiles;
        this.hasPools = hasPools;
    }

    /** @param needsProviders false while the cluster can wait for the controller's own listing */
    void check(List<Node> members, boolean needsProviders, long nowMillis) {
        silent = needsProviders ? members : List.of();
        take(ended(silentMachines(), nowMillis));
        // Controller nodes must be discoverable, while a caller may run anywhere.
        List<Node> discoverable = members.stream()
                .filter(member -> member.isController() || profiles.of(member).isDiscoverable())
                .toList();
        if (!discoverable.equals(awaitingProof)) {
            awaitingProof = discoverable;
            pace.reset();
        }
        if (!discoverable.isEmpty() && !isListingHosts && pace.tryAcquire(nowMillis)) {
            askedAbout = discoverable;
            listHosts();
        }
    }

    /** The machines to ask controller nodes about. */
    List<String> missing() {
        return hasPools
                ? List.of()
                : silentMachines().stream().limit(MOST_NAMED).toList();
    }

    private List<String> silentMachines() {
        return silent.stream()
                .map(member -> profiles.of(member).machine())
                .filter(machine -> !machine.isEmpty())
                .toList();
    }

    /** Those of the machines that a recent list lacks. Asks for a newer list. */
    List<String> ended(List<String> missing, long nowMillis) {
        if (!missing.isEmpty()) {
            listMachines(nowMillis);
        }
        return nowMillis < listedMillis + LIST_HOLDS_MILLIS
                ? missing.stream().filter(machines::lacks).toList()
                : List.of();
    }

    /** A machine runs one node, so a newcomer on it has succeeded the member that was there, at whatever address. */
    void succeededBy(Profile newcomer) {
        if (newcomer.isController()) {
            pace.reset(); // its predecessor has probably just left the list
        }
        if (!newcomer.machine().isEmpty()) {
            take(List.of(newcomer.machine()));
        }
    }

    void take(List<String> ended) {
        if (!ended.isEmpty()) {
            silent.stream()
                    .filter(member -> ended.contains(profiles.of(member).machine()))
                    .forEach(member -> roll.unlisted(member.address()));
        }
    }

    void listMachines(long nowMillis) {
        if (hasPools && !isListingMachines && nowMillis >= listedMillis + LIST_EVERY_MILLIS) {
            isListingMachines = true;
            actions.listMachines();
        }
    }

    void listed(ListedMachines listed, long nowMillis) {
        isListingMachines = false;
        machines = listed;
        listedMillis = nowMillis;
    }

    void listHosts() {
        if (!isListingHosts) {
            isListingHosts = true;
            actions.listHosts();
        }
    }

    /** @param hosts empty if the platform cannot tell */
    void listedHosts(Set<String> hosts) {
        isListingHosts = false;
        askedAbout.stream()
                .map(Node::address)
                .filter(member -> !hosts.isEmpty() && !hosts.contains(MemberView.hostOf(member)))
                .forEach(roll::unlisted);
        askedAbout = List.of();
    }
}
