package io.swell.controller.fleet.hosts;

import java.util.Optional;

/**
 * The reasons why a node cannot take a replica, from the most basic on. The fleet asks them of its hosts, and the node planner of the
 * nodes in its plan, so the planner counts only on capacity that the fleet will use. {@link HostRank} chooses among the nodes that pass.
 */
public enum NodeFilter {
    /** It leaves, is being emptied, or cannot be reached. The planner may open a closed node again. */
    CLOSED,
    /** It has not registered the handler, or cannot load its class. The planner counts on a node that has just joined. */
    LACKS_HANDLER,
    /** Even if it were empty, it could not hold the replica once that is busy. The fleet waives this if no node or pool is large enough. */
    TOO_SMALL,
    /** Dedicated nodes and suspects of a crash are kept apart; the fleet mixes suspects as a last resort. See {@link Neighbours}. */
    OTHER_NEIGHBOURS,
    HEAP_FULL,
    /** Waived unless the deployment's replicas wait for a CPU and a pool can add a node. */
    CPU_SATURATED,
    /** Other replicas have reserved the resources. As a last resort the fleet ignores a guessed size, then the CPU of a first replica that shares. */
    NO_CAPACITY;

    private static final NodeFilter[] IN_ORDER = values();

    /** What a replica asks of a node. Its size is left to the node, since the planner keeps sizes in a faster form. */
    public interface Need {

        Code code();

        Neighbours neighbours();

        boolean waives(NodeFilter filter);
    }

    /** What the filters ask of a node. */
    public interface Node<N extends Need> {

        boolean takesReplicas();

        boolean rejects(Code code);

        boolean couldHold(N need);

        boolean isEmpty();

        /** Only if it is not empty. */
        Neighbours neighbours();

        /** Whether the replica may join other neighbours than its own, as an exception. */
        boolean mayMix(N need);

        boolean isHeapFull();

        boolean isUsedUp();

        boolean hasCapacityFor(N need);
    }

    /** The first filter that objects and is not waived; empty if the node can take the replica. */
    public static <N extends Need> Optional<NodeFilter> first(N need, Node<N> node) {
        for (NodeFilter filter : IN_ORDER) {
            if (filter.objects(need, node) && !need.waives(filter)) {
                return Optional.of(filter);
            }
        }
        return Optional.empty();
    }

    public <N extends Need> boolean objects(N need, Node<N> node) {
        return switch (this) {
            case CLOSED -> !node.takesReplicas();
            case LACKS_HANDLER -> node.rejects(need.code());
            case TOO_SMALL -> !node.couldHold(need);
            case OTHER_NEIGHBOURS ->
                !node.isEmpty() && !node.neighbours().equals(need.neighbours()) && !node.mayMix(need);
            case HEAP_FULL -> node.isHeapFull();
            case CPU_SATURATED -> node.isUsedUp();
            case NO_CAPACITY -> !node.hasCapacityFor(need);
        };
    }
}
