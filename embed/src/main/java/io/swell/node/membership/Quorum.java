package io.swell.node.membership;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Distinguishes the real cluster from an accidental second one: the real cluster has a majority of the controller nodes, called
 * voters.
 *
 * <p>Voters are the seed nodes and the other members with the role {@code controller}. Seed nodes count however long they are away,
 * and all nodes name the same ones, so among them two clusters cannot both have a majority, even after disks were lost. Other voters
 * come and go, but a cluster without a majority neither admits one nor drops one that has crashed: it could make itself the majority.
 *
 * <p>One or two seed nodes are only addresses to join at. Without seed nodes, discovery or the program decides where a cluster is
 * formed, and addresses may change with each start, so the voters are the present members.
 *
 * @param <N> an address
 */
final class Quorum<N> {

    /** A majority of fewer would need all of them, so that none could start first or hand over to the other. */
    private static final int FEWEST_COUNTED_SEEDS = 3;

    private final N self;
    private final List<N> seeds;
    private final Set<N> seedsWithoutRole = new HashSet<>();
    private final Set<N> remembered;
    private final Set<N> lost;
    private Set<N> present = Set.of();
    private Set<N> downed = Set.of();
    private boolean wasRemoved;

    Quorum(N self, List<N> seeds, LastCluster<N> last) {
        this.self = self;
        this.seeds = List.copyOf(seeds);
        this.remembered = new HashSet<>(last.voters());
        this.lost = new HashSet<>(last.lost());
        this.wasRemoved = last.wasRemoved();
    }

    /**
     * Takes in the members of this node's cluster, without those that are still joining, are leaving or are being removed.
     *
     * @param controllers those with the role
     * @param others those without it
     */
    void observe(Set<N> controllers, Set<N> others) {
        if (!remembered.contains(self) && controllers.contains(self)) {
            remembered.clear(); // of the time when this node had another address
        }
        present = Set.copyOf(controllers);
        wasRemoved = false;
        lost.removeAll(controllers);
        remembered.removeAll(others);
        seedsWithoutRole.removeAll(controllers);
        seeds.stream().filter(others::contains).forEach(seedsWithoutRole::add);
        if (seeds.isEmpty() || voters().isEmpty() || hasMajority()) {
            rememberPresent();
        }
    }

    /**
     * Notes the controller nodes that are downed and not yet removed. They stay voters until then: a node that is cut off may down
     * another one, but cannot remove it.
     */
    void awaitsRemovalOf(Set<N> controllers) {
        downed = Set.copyOf(controllers);
    }

    /** An older member has a majority. What this node remembers from before it joined is out of date. */
    void rememberPresent() {
        remembered.retainAll(downed);
        remembered.addAll(present);
    }

    /** A node leaves in order, so it takes no part of the cluster with it. */
    void leaves(N node) {
        if (!node.equals(self)) {
            remembered.remove(node);
        }
    }

    /** This node is on the losing side of a partition, or of two clusters. */
    void removed() {
        remembered.addAll(voters());
        wasRemoved = true;
    }

    /** The nodes no longer count, until they are members again. */
    void declareLost(Collection<N> nodes) {
        nodes.stream()
                .filter(node -> !node.equals(self) && !present.contains(node))
                .forEach(lost::add);
    }

    Set<N> voters() {
        Set<N> voters = new HashSet<>(remembered);
        if (seeds.size() >= FEWEST_COUNTED_SEEDS) {
            seeds.stream().filter(seed -> !seedsWithoutRole.contains(seed)).forEach(voters::add);
        }
        voters.removeAll(lost);
        return voters;
    }

    /** The voters that are members of this node's cluster. */
    Set<N> present() {
        Set<N> voters = voters();
        voters.retainAll(present);
        return voters;
    }

    /** The voters that are not. */
    Set<N> missing() {
        Set<N> voters = voters();
        voters.removeAll(present);
        return voters;
    }

    /** The smallest majority. */
    int needed() {
        return voters().size() / 2 + 1;
    }

    boolean hasMajority() {
        return present().size() >= needed();
    }

    /** For the next start. */
    LastCluster<N> memory() {
        return new LastCluster<>(remembered, lost, wasRemoved);
    }
}
