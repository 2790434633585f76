package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The node pools: their nodes, why each stays, and what they have cost.
 *
 * @param pools in order of name
 * @param outside nodes for replicas that are in no pool
 * @param troubles that belong to no pool, such as a replica that fits none
 */
public record NodesStatus(List<PoolStatus> pools, List<NodeStatus> outside, List<String> troubles) {

    /** Of a controller that has not planned yet. */
    public static final NodesStatus UNKNOWN = new NodesStatus(List.of(), List.of(), List.of());

    /**
     * One pool.
     *
     * @param count nodes that are paid for, including those that start or end
     * @param wanted nodes that the replicas and the spare room need; may be above {@code maxNodes}
     * @param spare room that is kept free, in nodes
     * @param startMillis from the order of a node until it has joined, at the 90th percentile; {@code start-time} until measured
     * @param managedBy another autoscaler that sizes the pool, which Swell then only advises; empty for none
     * @param troubles why it does not get the nodes that it needs, or cannot remove one
     * @param nodes in order of id; of very large pools only the first
     * @param roll empty unless its nodes are being replaced, or that has stopped
     * @param reason its size in one sentence: the CPUs in use, their reserve, and the nodes
     */
    public record PoolStatus(
            String name,
            String provider,
            int minNodes,
            int maxNodes,
            int count,
            int wanted,
            double spare,
            long startMillis,
            String managedBy,
            List<String> troubles,
            List<NodeStatus> nodes,
            Usage usage,
            Timeline timeline,
            @JsonInclude(Include.NON_ABSENT) Optional<PoolSettings> settings,
            @JsonInclude(Include.NON_ABSENT) Optional<RollStatus> roll,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String reason) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
        public PoolStatus {}

        /** The same with what operators have applied and ordered. */
        public PoolStatus with(List<NodeStatus> newNodes, PoolSettings newSettings, Optional<RollStatus> newRoll) {
            return new PoolStatus(
                    name,
                    provider,
                    minNodes,
                    maxNodes,
                    count,
                    wanted,
                    spare,
                    startMillis,
                    managedBy,
                    troubles,
                    newNodes,
                    usage,
                    timeline,
                    Optional.of(newSettings),
                    newRoll,
                    reason);
        }
    }

    /**
     * Which settings a pool has.
     *
     * @param version its key {@code version}; empty for none
     * @param revision how often settings were applied; 0 if they come from the controller's file
     */
    public record PoolSettings(String version, long revision) {}

    /**
     * The replacement of a pool's nodes.
     *
     * @param nodes that it began with
     * @param left those of them that still exist
     * @param stopped whether it has given up, because new nodes or their replicas did not come up
     * @param why it has stopped, or what it waits for; may be empty
     */
    public record RollStatus(int nodes, int left, boolean stopped, String why) {}

    /**
     * The size of a pool since this controller began, for 36 hours at most. Each value is the mean of a step, oldest first.
     *
     * @param paid nodes
     * @param used how many nodes' worth of that the replicas took
     */
    public record Timeline(int stepSeconds, List<Double> paid, List<Double> used) {

        public static final Timeline EMPTY = new Timeline(1, List.of(), List.of());
    }

    /**
     * One node.
     *
     * @param id at its provider; empty outside pools
     * @param address empty unless it is a member of the cluster
     * @param state {@code starting}, {@code open}, {@code closed}, {@code sealed}, {@code unreachable} or {@code ending}
     * @param used the largest share of a resource that its replicas take, or how full its server is, from 0 to 1
     * @param why it stays, or what it waits for
     * @param retiring why it goes: {@code sick}, {@code outdated}, {@code dearer}, {@code above-max-nodes} or {@code drained}; empty if it
     *     stays or is merely not needed
     */
    public record NodeStatus(
            String id,
            String address,
            String state,
            int replicas,
            double used,
            String why,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String retiring) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
        public NodeStatus {}

        /** Of a node that is not being retired. */
        public NodeStatus(String id, String address, String state, int replicas, double used, String why) {
            this(id, address, state, replicas, used, why, "");
        }

        /** The same with a reason to go. */
        public NodeStatus retiringFor(String reason) {
            return new NodeStatus(id, address, state, replicas, used, why, reason);
        }
    }

    /**
     * Node-seconds of a pool, by what they were paid for.
     *
     * @param seconds how long they have been counted
     * @param peakNodes most nodes at a time
     * @param deployments by name; each replica counts with its largest share of a resource. Beyond the 200 largest, the rest is
     *     added up under {@link #OTHERS}
     * @param spare free room that a replica could use
     * @param starting nodes that have not joined yet
     * @param draining replicas that drain, and nodes that are closed or end
     * @param unusable free room in which no replica fits, and nodes that cannot be reached
     * @param paid all of these together
     * @param fixedFleet the fewest nodes that the load needed in all but its highest hundredth, for all the time
     */
    public record Usage(
            double seconds,
            int peakNodes,
            double pricePerHour,
            Map<String, Double> deployments,
            double spare,
            double starting,
            double draining,
            double unusable,
            Bill paid,
            Bill fixedFleet) {

        /** No deployment can have this name. */
        public static final String OTHERS = "(others)";

        /** Node-seconds of all deployments together. */
        public double ofDeployments() {
            return deployments.values().stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
        }

        /** The size of {@link #fixedFleet}. */
        public int fixedNodes() {
            return seconds == 0 ? 0 : (int) Math.round(fixedFleet.nodeSeconds() / seconds);
        }

        /** The same with the price that was paid, and a fixed fleet of that size at the same mean price of a node. */
        public Usage billed(double price, int fixedNodes) {
            double meanPerHour = paid.nodeSeconds() > 0 ? price / paid.nodeSeconds() * 3_600 : pricePerHour;
            return new Usage(
                    seconds,
                    peakNodes,
                    pricePerHour,
                    deployments,
                    spare,
                    starting,
                    draining,
                    unusable,
                    new Bill(paid.nodeSeconds(), price),
                    Bill.of(fixedNodes * seconds, meanPerHour));
        }

        /** Adds up the bills, at one price and with a fixed fleet of {@code peakNodes}. */
        public static Usage of(
                double seconds,
                int peakNodes,
                double pricePerHour,
                Map<String, Double> deployments,
                double spare,
                double starting,
                double draining,
                double unusable) {
            double used = deployments.values().stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
            return new Usage(
                    seconds,
                    peakNodes,
                    pricePerHour,
                    deployments,
                    spare,
                    starting,
                    draining,
                    unusable,
                    Bill.of(used + spare + starting + draining + unusable, pricePerHour),
                    Bill.of(peakNodes * seconds, pricePerHour));
        }
    }

    /** Node-seconds and their price, in the currency of {@code price-per-hour}. */
    public record Bill(double nodeSeconds, double price) {

        public static Bill of(double nodeSeconds, double pricePerHour) {
            return new Bill(nodeSeconds, nodeSeconds / 3_600 * pricePerHour);
        }
    }
}
