package io.swell.node.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether a seed node may form a cluster. Akka lets the first one do so after 5 seconds without an answer: if the
 * others are only busy, there are two clusters, and if the first one does not return after a stop of all nodes, there is none.
 *
 * <p>Here the first seed node that runs forms the cluster, once it is sure that none is left:
 *
 * <ul>
 *   <li>No node is in a cluster. One that accepts connections but does not answer is busy or frozen, so it may be in one.
 *   <li>No other node has asked for it for some seconds. Nodes whose seed nodes have all gone ask for them every second.
 *   <li>Of the voters of this node's last cluster, at most half may still run: more would have kept it alive.
 *   <li>A seed node other than the first needs a majority of them, so that two parts of a network cannot both form one.
 * </ul>
 *
 * <p>A host that refuses connections runs no node, or is behind a firewall that rejects. The first seed node must assume the former to
 * start alone after a stop of all nodes, unless its last cluster went on without it. If it is wrong, its cluster has no {@link Quorum}.
 *
 * @param <N> an address
 */
final class Founding<N> {

    /** What is known of another node. */
    enum Contact {
        IN_CLUSTER,
        /** It runs, and is in no cluster. */
        OUTSIDE,
        /** It accepts connections, but does not answer. */
        SILENT,
        /** Connections are refused: it does not run, or a firewall rejects them. */
        REFUSED,
        /** Its host does not answer: it does not run, or the network is cut. */
        UNREACHABLE
    }

    /**
     * How long nothing may speak against forming a cluster before it is formed.
     *
     * @param first for the first seed node
     * @param other for another one in its place
     * @param silent if a node is silent
     */
    record Patience(Duration first, Duration other, Duration silent) {

        /** As Akka would wait, by {@code akka.cluster.seed-node-timeout}. */
        static Patience of(Duration first) {
            return new Patience(first, Duration.ofSeconds(10), Duration.ofSeconds(30));
        }
    }

    private final List<N> seeds;
    private final N self;
    private final List<N> formerVoters;
    private final Set<Contact> mayRun;
    private final Patience patience;
    private long sinceMillis = Long.MAX_VALUE;

    /** Nodes that were declared lost count neither as seed nodes nor as voters. */
    Founding(List<N> seeds, N self, LastCluster<N> last, Patience patience) {
        this.seeds = seeds.stream().filter(seed -> !last.lost().contains(seed)).toList();
        this.self = self;
        this.formerVoters = last.voters().stream()
                .filter(voter -> !last.lost().contains(voter))
                .toList();
        this.mayRun = last.wasRemoved()
                ? Set.of(Contact.SILENT, Contact.UNREACHABLE, Contact.REFUSED)
                : Set.of(Contact.SILENT, Contact.UNREACHABLE);
        this.patience = patience;
    }

    /**
     * Whether to form a cluster now. To be called regularly while the node is in none.
     *
     * @param others all other seed nodes and former voters, and a member of a cluster that has asked for this node
     */
    boolean isDue(Map<N, Contact> others, long nowMillis) {
        if (!mayForm(others)) {
            sinceMillis = Long.MAX_VALUE;
            return false;
        }
        sinceMillis = Math.min(sinceMillis, nowMillis);
        boolean isFirst = seeds.get(0).equals(self);
        Duration wait = isFirst ? patience.first : patience.other;
        if (others.containsValue(Contact.SILENT)) {
            wait = patience.silent;
        }
        return nowMillis - sinceMillis >= wait.toMillis();
    }

    /** The former voters that may still run, if they are enough to have kept the cluster alive. */
    List<N> possibleCluster(Map<N, Contact> others) {
        List<N> left = those(formerVoters, others, mayRun::contains);
        return 2 * left.size() > formerVoters.size() ? left : List.of();
    }

    private boolean mayForm(Map<N, Contact> others) {
        int place = seeds.indexOf(self);
        if (place < 0
                || others.containsValue(Contact.IN_CLUSTER)
                || !possibleCluster(others).isEmpty()) {
            return false;
        }
        int silent = those(seeds, others, Contact.SILENT::equals).size();
        int outside = those(seeds, others, Contact.OUTSIDE::equals).size();
        boolean isFirstThatRuns =
                those(seeds.subList(0, place), others, Contact.OUTSIDE::equals).isEmpty();
        boolean hasMajority = 2 * (1 + outside) > seeds.size();
        return isFirstThatRuns && 2 * silent <= seeds.size() && (place == 0 || hasMajority);
    }

    private List<N> those(Collection<N> nodes, Map<N, Contact> others, Predicate<Contact> condition) {
        return nodes.stream()
                .filter(node -> !node.equals(self) && condition.test(others.getOrDefault(node, Contact.UNREACHABLE)))
                .toList();
    }
}
