package io.swell.simulator.swell;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.measure.WarmUp;
import io.swell.simulator.Agenda;
import io.swell.simulator.Conditions;
import io.swell.simulator.Routing;
import io.swell.simulator.SteeredPool;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** One deployment of a {@link ClusterSimulation}: its requests, and what measures them. */
final class PlayedDeployment extends MeteredCalls {

    final Conditions conditions;
    final SteeredPool requests;
    final boolean hasCpu;
    final boolean isBehindHandle;

    final ServerReports servers;

    /** Whether its nodes hold requests back for their cores and heaps. */
    final boolean hasGates;

    /** The numbers of a server's nodes on which its replica runs. */
    final Set<Integer> reservedNodes = new HashSet<>();

    /** By the number of the replica, the warm-ups that are under way. */
    final Map<Integer, WarmUp> warmUps = new HashMap<>();

    PlayedDeployment(ClusterSimulation.Load load, SimulatedPusher pusher, Agenda agenda, boolean hasGates) {
        super(load.deployment(), load.trace(), pusher);
        this.conditions = load.conditions();
        this.isBehindHandle = load.isBehindHandle();
        this.hasGates = hasGates;
        this.hasCpu = load.trace().hasCpu();

        this.requests = new SteeredPool(load.trace(), conditions, Routing.BY_NODE, agenda, this);
        this.servers = new ServerReports(config, requests.state(), pusher);
    }

    /** Without CPU times there is nothing to measure, so {@code auto} keeps its first slots. */
    static void deploy(Autoscaler autoscaler, DeploymentConfig config, boolean hasCpu) {
        if (hasCpu || config.isServer()) {
            autoscaler.deploy(config, 0);

        } else {
            autoscaler.deploy(
                    config.id(), config.autoscaling(), SlotConfig.of(config).first(), 0);
        }
    }

    @Override
    public void served(int replica, double seconds) {
        super.served(replica, seconds);
        WarmUp warmUp = warmUps.isEmpty() ? null : warmUps.get(replica);
        if (warmUp != null) {
            warmUp.served(SimulatedPusher.nanos(seconds));
        }
    }

    @Override
    public double dueAt() {
        return Double.POSITIVE_INFINITY;
    }

    @Override
    public int decide(double now) {
        throw new IllegalStateException("the controller decides for all deployments together");
    }

    @Override
    int runningReplicas() {
        return conditions.isServer() ? reservedNodes.size() : requests.running();
    }
}
