package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses which replicas a downscale removes. The first of these that differs decides, and the replica that it describes goes first:
 *
 * <ol>
 *   <li>it is still starting, so no request uses it
 *   <li>its host cannot be reached, or does not answer
 *   <li>it hangs, or else its actor is stuck or lacks heap, or else is suspect
 *   <li>its node is to be retired
 *   <li>its zone has the most replicas of the deployment
 *   <li>it has the fewest requests that a drain might lose
 *   <li>it still warms up
 *   <li>it is on the emptiest node of a pool, or the youngest of those, so that the node can go
 *   <li>its host has the most replicas of the deployment, so that the others stay spread
 *   <li>it is the newest
 * </ol>
 */
final class VictimOrder {

    private static final Comparator<Replica> NEWEST_FIRST =
            Comparator.comparingLong(Replica::number).reversed();

    private static final Comparator<Host> YOUNGEST_FIRST =
            Comparator.comparingInt(Host::upNumber).thenComparing(Host::id).reversed();

    private VictimOrder() {}

    /**
     * Ranks replicas of one deployment. Taking one from the most crowded host again and again is the same as sorting by
     * level: the replica of a host that goes first has as its level how many the host has, the next one less.
     */
    static List<Replica> rank(Collection<Replica> replicas) {
        List<Replica> firstToGoOnItsHost = replicas.stream()
                .sorted(Comparator.comparing(Replica::isRunning)
                        .thenComparingInt(VictimOrder::soundness)
                        .thenComparingInt(Replica::requestsAtRisk)
                        .thenComparing(NEWEST_FIRST))
                .toList();
        Map<ProcessId, Integer> left = new HashMap<>();
        replicas.forEach(replica -> left.merge(replica.host().id(), 1, Integer::sum));
        Map<Replica, Integer> levels = new HashMap<>();
        for (Replica replica : firstToGoOnItsHost) {
            levels.put(replica, left.merge(replica.host().id(), -1, Integer::sum));
        }
        Map<Host, Double> fills = new HashMap<>();
        Comparator<Host> emptiestFirst = Comparator.comparing((Host host) -> !mayGo(host))
                .thenComparing((one, other) -> mayGo(one) ? compareFills(one, other, fills) : 0);
        return spreadOverZones(replicas.stream()
                .sorted(Comparator.comparing(Replica::isRunning)
                        .thenComparing(Replica::answers)
                        .thenComparingInt(VictimOrder::soundness)
                        .thenComparingInt(Replica::requestsAtRisk)
                        .thenComparing(replica -> !replica.isWarming())
                        .thenComparing(Replica::host, emptiestFirst)
                        .thenComparing(
                                Comparator.<Replica>comparingInt(levels::get).reversed())
                        .thenComparing(NEWEST_FIRST))
                .toList());
    }

    /** The same order, except that the two replicas that go last are on different hosts, if sound replicas allow that. */
    static List<Replica> keepingTwoHosts(List<Replica> ranked) {
        List<Replica> order = new ArrayList<>(ranked);
        Host last = order.getLast().host();
        for (int i = order.size() - 2; i >= 0; i--) {
            Host host = order.get(i).host();
            if (!host.equals(last)
                    && order.get(i).isRunning()
                    && order.get(i).sickness().isEmpty()
                    && order.get(i).answers()
                    && !host.isRetiring()) {
                Replica kept = order.remove(i);
                order.add(order.size() - 1, kept);
                break;
            }
        }
        return order;
    }

    /** By levels, as for hosts. Within one zone the order stays. */
    private static List<Replica> spreadOverZones(List<Replica> ranked) {
        Map<String, Integer> left = new HashMap<>();
        ranked.forEach(replica -> left.merge(replica.host().node().zone(), 1, Integer::sum));
        Map<Replica, Integer> levels = new HashMap<>();
        ranked.forEach(
                replica -> levels.put(replica, left.merge(replica.host().node().zone(), -1, Integer::sum)));
        return ranked.stream()
                .sorted(Comparator.comparing(Replica::isRunning)
                        .thenComparing(Replica::answers)
                        .thenComparingInt(VictimOrder::soundness)
                        .thenComparing(replica -> !replica.host().isRetiring())
                        .thenComparing(
                                Comparator.<Replica>comparingInt(levels::get).reversed()))
                .toList();
    }

    private static boolean mayGo(Host host) {
        return host.isRemovable() && !host.isKept();
    }

    /** Of equally full nodes, all deployments empty the same one. */
    private static int compareFills(Host one, Host other, Map<Host, Double> fills) {
        int byFill = Double.compare(fills.computeIfAbsent(one, Host::fill), fills.computeIfAbsent(other, Host::fill));
        return byFill != 0 ? byFill : YOUNGEST_FIRST.compare(one, other);
    }

    private static int soundness(Replica replica) {
        if (!replica.flaw().isEmpty()) {
            return 0;
        }
        return replica.isStuck() || replica.lacksHeap() ? 1 : replica.isSuspect() ? 2 : 3;
    }
}
