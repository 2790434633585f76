package io.swell.controller.cycle;

import io.swell.controller.autoscaling.adaptive.ActorHosts;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.NodeRoom;
import io.swell.shared.id.DeploymentId;

/** Answers the autoscaler's questions about the nodes of a router's actors from the fleet. */
record NodesOfActors(ReplicaFleet fleet) implements Autoscaler.Nodes {

    @Override
    public CallUse useOf(DeploymentId deployment) {
        return CallUse.of(deployment, fleet.usesOfHostsWith(deployment));
    }

    @Override
    public ActorHosts hostsOf(DeploymentId deployment) {
        return new ActorHosts() {
            @Override
            public double processors() {
                return fleet.sharing().processorsFor(deployment);
            }

            @Override
            public int count() {
                return fleet.sharing().hostsFor(deployment);
            }

            @Override
            public NodeRoom room() {
                return fleet.sharing().roomFor(deployment);
            }

            @Override
            public boolean areActorsLight() {
                return fleet.isLight(deployment);
            }

            @Override
            public boolean lackRoom() {
                return fleet.sharing().lacksRoom(deployment);
            }

            @Override
            public boolean keepNeighbourOut() {
                return fleet.sharing().keepsNeighbourOut(deployment);
            }
        };
    }
}
