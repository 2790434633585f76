package io.swell.simulator.cost;

import io.swell.shared.protocol.NodesStatus.Bill;
import java.util.List;
import java.util.Map;

/**
 * The cost and the late requests of one way to run a load, such as a fixed fleet.
 *
 * @param setting what was chosen, in a few words
 * @param deployments by name
 * @param nodes over time, in equal steps
 * @param launched nodes, without those that ran when the load began
 */
public record FleetCost(
        Kind kind, String setting, Bill bill, Map<String, Lateness> deployments, List<Double> nodes, int launched) {

    /** The ways to run a load. */
    public enum Kind {
        SWELL,
        /** An HPA follows Swell's number, and a pod of the application runs the controller. */
        FED_HPA,
        FIXED,
        KUBERNETES_USUAL,
        KUBERNETES_TUNED
    }

    /** Of all deployments together. */
    public Lateness total() {
        return deployments.values().stream().reduce(Lateness.NONE, Lateness::plus);
    }

    /** Deployments with more late requests than their {@code slo.violations} allows. */
    public int brokenPromises() {
        return (int) deployments.values().stream()
                .filter(each -> !each.keepsPromise())
                .count();
    }

    FleetCost as(Kind other) {
        return new FleetCost(other, setting, bill, deployments, nodes, launched);
    }

    static Bill sum(Bill one, Bill other) {
        return new Bill(one.nodeSeconds() + other.nodeSeconds(), one.price() + other.price());
    }
}
