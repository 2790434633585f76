package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Packing;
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

    /** @param replicas of the deployment; more than one reserve in full */
    ResourceAmounts of(ResourceAmounts declared, int replicas) {
        if (share == 1 || replicas > 1 || Packing.cpu(declared) == 0) {
            return declared;
        }
        Map<String, Double> amounts = new HashMap<>(declared.amounts());
        amounts.put(Packing.CPU, Math.max(Double.MIN_NORMAL, share * Packing.cpu(declared)));
        return new ResourceAmounts(amounts);
    }

    public static ResourceAmounts withoutCpu(ResourceAmounts resources) {
        Map<String, Double> amounts = new HashMap<>(resources.amounts());
        amounts.remove(Packing.CPU);
        return new ResourceAmounts(amounts);
    }
}
