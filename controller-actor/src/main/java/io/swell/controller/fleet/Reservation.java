package io.swell.controller.fleet;

import io.swell.shared.config.ResourceAmounts;
import java.util.HashMap;
import java.util.Map;

/**
 * What the replicas of one deployment reserve on their hosts: the declared resources, but only a share of the processors while the
 * deployment is quiet. A reservation can grow while a replica runs, so a host can be overbooked until that replica has moved.
 *
 * @param mayShare whether the deployment shares processors when it is quiet
 * @param share of the declared {@code cpu}; above 0 and at most 1
 */
public record Reservation(boolean mayShare, double share) {

    /** Of a deployment that never shares. */
    public static final Reservation FULL = new Reservation(false, 1);

    private static final String CPU = "cpu";

    /**
     * By how much of a replica's declared processors its host may be overbooked before the replica moves. The load of quiet
     * deployments goes up and down, and their common reserve is there to absorb that.
     */
    private static final double TOLERATED = 0.25;

    /** @param replicas of the deployment; more than one reserve in full */
    ResourceAmounts of(ResourceAmounts declared, int replicas) {
        if (share == 1 || replicas > 1 || cpu(declared) == 0) {
            return declared;
        }
        Map<String, Double> amounts = new HashMap<>(declared.amounts());
        amounts.put(CPU, Math.max(Double.MIN_NORMAL, share * cpu(declared)));
        return new ResourceAmounts(amounts);
    }

    /** Whether the replica's host lacks the processors for it, beside the other replicas that stay there. */
    static boolean overbooks(Replica replica, ResourceAmounts declared) {
        double reserved = 0;
        for (Replica each : replica.host().replicas()) {
            reserved += each == replica || (each.isServing() && !each.mustMove()) ? cpu(each.held()) : 0;
        }
        return reserved > cpu(replica.host().resources()) + TOLERATED * cpu(declared);
    }

    static double cpu(ResourceAmounts resources) {
        return resources.amounts().getOrDefault(CPU, 0.0);
    }

    static ResourceAmounts withoutCpu(ResourceAmounts resources) {
        Map<String, Double> amounts = new HashMap<>(resources.amounts());
        amounts.remove(CPU);
        return new ResourceAmounts(amounts);
    }
}
