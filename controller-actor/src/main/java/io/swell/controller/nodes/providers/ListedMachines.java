package io.swell.controller.nodes.providers;

import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.provider.NodeListing;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The machines of all pools, each named as {@code pool/id}.
 *
 * @param pools those whose providers have listed their machines
 * @param isComplete false if a provider has failed
 */
public record ListedMachines(Set<String> pools, Set<String> all, Set<String> running, boolean isComplete) {

    public static final ListedMachines NONE = new ListedMachines(Set.of(), Set.of(), Set.of(), true);
    public static final ListedMachines FAILED = new ListedMachines(Set.of(), Set.of(), Set.of(), false);

    /** The empty list of a pool that another autoscaler sizes proves nothing: {@link ExternalProvider} never lists a machine. */
    public static ListedMachines of(List<ProviderAnswer> answers) {
        Set<String> pools = new HashSet<>();
        Set<String> all = new HashSet<>();
        Set<String> running = new HashSet<>();
        for (ProviderAnswer answer : answers) {
            answer.listing()
                    .filter(listing ->
                            listing.managedBy().isEmpty() || !listing.nodes().isEmpty())
                    .ifPresent(listing -> pools.add(answer.pool()));
            for (NodeListing.Node node :
                    answer.listing().map(NodeListing::nodes).orElse(List.of())) {
                all.add(nameOf(answer.pool(), node.id()));
                if (node.state() == NodeListing.State.RUNNING) {
                    running.add(nameOf(answer.pool(), node.id()));
                }
            }
        }
        return new ListedMachines(
                pools,
                all,
                running,
                answers.stream().allMatch(answer -> answer.listing().isPresent()));
    }

    public static String nameOf(String pool, String id) {
        return pool + "/" + id;
    }

    /** Whether the machine's pool was listed. */
    public boolean covers(String machine) {
        return pools.contains(machine.substring(0, Math.max(0, machine.indexOf('/'))));
    }

    /** Whether the machine is proved to be gone. */
    public boolean lacks(String machine) {
        return covers(machine) && !all.contains(machine);
    }
}
