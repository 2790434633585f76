package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Packing;
import io.swell.shared.config.ResourceAmounts;
import java.util.HashMap;
import java.util.Map;

/**
 * What each replica of one deployment reserves on its host: the declared resources, but only a share of the processors. A reservation can
 * grow while a replica runs, so a host can be overbooked until that replica has moved.
 *
 * @param mayShare whether the share follows the deployment's use
 * @param share of the declared {@code cpu}; above 0 and at most 1
 * @param mayOverbook whether further replicas start on a host whose processors are all reserved, since they mostly wait
 * @param redundant its {@code min-replicas} or ordered replicas if there are several, and otherwise 0. Small shares must not put all of them on one node
 */
public record Reservation(boolean mayShare, double share, boolean mayOverbook, int redundant) {
    /** Of a deployment that never shares. */
    public static final Reservation FULL = new Reservation(false, 1, 0);

    public Reservation(boolean mayShare, double share, int redundant) {
        this(mayShare, share, false, redundant);
    }

    ResourceAmounts of(ResourceAmounts declared) {
        if (share == 1 || Packing.cpu(declared) == 0) {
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
