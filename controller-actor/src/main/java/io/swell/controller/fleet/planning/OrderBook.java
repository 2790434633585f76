package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaOperation.Drain;
import io.swell.controller.fleet.deployments.ReplicaOperation.Start;
import io.swell.controller.fleet.deployments.ReplicaOperation.Stop;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife.Draining;
import io.swell.controller.fleet.hosts.ReplicaLife.Running;
import io.swell.controller.fleet.hosts.ReplicaLife.Starting;
import io.swell.controller.fleet.hosts.ReplicaLife.Stopped;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the commands to hosts that are due in one cycle: first all starts and reconfigurations, then drains, then stops. Orders to
 * hosts that cannot be reached wait.
 */
public final class OrderBook {

    private final long orderTimeoutMicros;
    private final List<ReplicaOperation> starts = new ArrayList<>();
    private final List<ReplicaOperation> drains = new ArrayList<>();
    private final List<ReplicaOperation> stops = new ArrayList<>();

    public OrderBook(long orderTimeoutMicros) {
        this.orderTimeoutMicros = orderTimeoutMicros;
    }

    /** Adds the due orders of a deployment, and returns when it must be planned again. */
    public long write(DeploymentState deployment, long now) {
        long next = deployment.backoff().quietAtMicros();
        if (now < deployment.backoff().notBeforeMicros()) {
            next = Math.min(next, deployment.backoff().notBeforeMicros());
        }
        for (Replica replica :
                deployment.withIdle(each -> !each.isQueued() && each.host().isReachable())) {
            if (replica.life().orderDueMicros() <= now) {
                order(deployment, replica);
                deployment.move(replica, replica.life().orderSent(Micros.after(now, orderTimeoutMicros)));
            }
            next = Math.min(next, nextPlanAt(replica));
        }
        deployment.reconfiguration().order(deployment, now, orderTimeoutMicros).ifPresent(starts::add);
        return Math.min(next, deployment.reconfiguration().dueMicros());
    }

    public List<ReplicaOperation> all() {
        List<ReplicaOperation> all = new ArrayList<>(starts);
        all.addAll(drains);
        all.addAll(stops);
        return List.copyOf(all);
    }

    private void order(DeploymentState deployment, Replica replica) {
        switch (replica.life()) {
            case Starting _ ->
                starts.add(new Start(replica.id(), replica.host().id(), deployment.templateOf(replica.version())));
            case Draining draining -> {
                boolean isSpread = draining.reason().equals(DrainReason.SPREAD.words(deployment));
                boolean hasTime = draining.deadlineMicros() == Micros.NEVER
                        && (replica.host().isRemovable() || isSpread);
                drains.add(new Drain(replica.id(), replica.host().id(), draining.reason(), hasTime));
            }
            case Stopped stopped ->
                stops.add(new Stop(replica.id(), replica.host().id(), stopped.reason()));
            case Running _ -> {}
        }
    }

    private static long nextPlanAt(Replica replica) {
        long order = replica.life().orderDueMicros();
        return replica.life() instanceof Draining draining ? Math.min(order, draining.deadlineMicros()) : order;
    }
}
