package io.swell.controller.fleet.hosts;

import java.util.Set;

/**
 * Which replicas share nodes: those with equal values. Placement and the node planner both follow it.
 *
 * @param name of a deployment with dedicated nodes, or of a group of suspects; empty for all other replicas
 * @param isDedicated whether they stay apart even if no other node can be had
 */
public record Neighbours(String name, boolean isDedicated) {

    public static final Neighbours ORDINARY = new Neighbours("", false);

    public boolean areSuspects() {
        return !isDedicated && !name.isEmpty();
    }

    /** Whom a node with these replicas takes. A node that is mixed already keeps no suspect apart. */
    static Neighbours of(Set<Neighbours> present) {
        return present.size() == 1
                ? present.iterator().next()
                : present.stream().filter(Neighbours::isDedicated).findFirst().orElse(ORDINARY);
    }
}
