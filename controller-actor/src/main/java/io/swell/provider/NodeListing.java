package io.swell.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes of a pool, as its provider knows them.
 *
 * @param ordered nodes that the pool is to have: those that start or run, and orders for which no node exists yet. If a node ends
 *     by itself, the provider may either replace it or lower this count
 * @param problem why orders are not carried out, such as a quota; empty for none
 * @param managedBy another autoscaler that sizes the pool, such as {@code HorizontalPodAutoscaler swell-node}; empty for none. Swell
 *     then only advises
 * @param minimum fewest nodes that the platform allows, such as the minimum size of a group. Swell keeps that many
 * @param maximum most nodes that it allows; {@link #NO_MAXIMUM} if it has no such limit. Swell orders no more
 * @param rollout names what is replacing the pool's nodes by itself, such as {@code the rollout of Deployment swell-node}; empty for
 *     nothing. Meanwhile Swell adds nodes as usual, and removes none
 * @param gracePeriod how long the platform waits between telling a node to end and killing it; empty if unknown. Swell warns if a
 *     node may need longer
 * @param exits how the processes of nodes have ended lately, if the platform knows; also of nodes that are no longer listed
 * @param isScaledToZero whether the count was set to 0, instead of falling because nodes ended. Unless Swell has done that itself, it
 *     adds no node until the count is raised
 */
public record NodeListing(
        int ordered,
        List<Node> nodes,
        String problem,
        String managedBy,
        int minimum,
        int maximum,
        String rollout,
        Optional<Duration> gracePeriod,
        List<Exit> exits,
        boolean isScaledToZero) {

    public static final int NO_MAXIMUM = Integer.MAX_VALUE;

    public NodeListing {
        if (ordered < 0) {
            throw new IllegalArgumentException("ordered must not be negative, was: " + ordered);
        }
        if (minimum < 0 || minimum > maximum) {
            throw new IllegalArgumentException(
                    "minimum must be from 0 to the maximum of " + maximum + ", was: " + minimum);
        }
        if (isScaledToZero && ordered > 0) {
            throw new IllegalArgumentException("ordered must be 0 in a pool that is scaled to zero, was: " + ordered);
        }
        nodes = List.copyOf(nodes);
        exits = List.copyOf(exits);
    }

    /** Of a platform without limits of its own. */
    public NodeListing(int ordered, List<Node> nodes, String problem, String managedBy) {
        this(ordered, nodes, problem, managedBy, 0, NO_MAXIMUM, "", Optional.empty(), List.of(), false);
    }

    /** Of a pool without a problem. */
    public NodeListing(int ordered, List<Node> nodes) {
        this(ordered, nodes, "", "");
    }

    /** The same listing with these exits. */
    public NodeListing withExits(List<Exit> latest) {
        return new NodeListing(
                ordered, nodes, problem, managedBy, minimum, maximum, rollout, gracePeriod, latest, isScaledToZero);
    }

    /**
     * The end of a node's process. It may be listed any number of times, and counts once.
     *
     * @param node the node's id
     * @param at tells two exits of one node apart
     * @param code the exit code; 128 plus its number for a signal
     * @param isOutOfMemory whether the platform killed the process for exceeding its memory limit
     */
    public record Exit(String node, Instant at, int code, boolean isOutOfMemory) {

        /** Success; SIGHUP, SIGINT, SIGKILL and SIGTERM; and Akka's code for a node that the cluster has removed. */
        private static final Set<Integer> NO_CRASH = Set.of(0, 129, 130, 137, 143, 255, -1);

        /** Whether the cause was inside the process. Only such an exit is evidence against a deployment. */
        public boolean isCrash() {
            return isOutOfMemory || !NO_CRASH.contains(code);
        }
    }

    /**
     * One node.
     *
     * @param id its {@code SWELL_NODE_ID}, which no later node has
     * @param problem why it does not come up, such as a crash loop or no machine with room; empty for none
     * @param isSurge whether a rollout has added it beyond {@code ordered}, to replace another node. It is then no further capacity
     */
    public record Node(String id, State state, String problem, boolean isSurge) {

        public Node {
            if (id.isBlank()) {
                throw new IllegalArgumentException("id must not be blank");
            }
        }

        /** One of the ordered nodes. */
        public Node(String id, State state, String problem) {
            this(id, state, problem, false);
        }

        /** Without a problem. */
        public Node(String id, State state) {
            this(id, state, "");
        }
    }

    /** The state of a node on its platform. Swell knows by itself whether it has joined the cluster. */
    public enum State {
        /** Its process does not run yet, or not at the moment. */
        STARTING,
        RUNNING,
        /** It was told to end, by Swell or by the platform, and no longer counts as ordered. */
        ENDING
    }
}
