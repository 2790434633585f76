package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.SlotConfig;

/**
 * What the controller knows of a deployment beyond its load, at one decision. The policy {@code adaptive} gets it in no other way.
 *
 * @param account what fills its replicas, and why its calls are slow
 * @param replicaStartSeconds from the command to its latest replica until that ran; 0 if this controller has timed none
 * @param nodeStartSeconds of a node for it; 0 if no nodes are added for it
 * @param awaitsNode whether some of its replicas fit on no node now
 * @param hasCheapReplicas whether spare replicas need no further nodes, and may be kept
 * @param hosts of replicas that follow {@link ActorSizing}
 */
public record Facts(
        LoadAccount account,
        double replicaStartSeconds,
        double nodeStartSeconds,
        boolean awaitsNode,
        boolean hasCheapReplicas,
        ActorHosts hosts) {

    /** Outside of a controller, only the slots of a replica are known. */
    public static Facts ofSlots(int slots) {
        return new Facts(new LoadAccount(SlotConfig.fixed(slots)), 0, 0, false, false, ActorHosts.UNLIMITED);
    }
}
