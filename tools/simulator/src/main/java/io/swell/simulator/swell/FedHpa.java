package io.swell.simulator.swell;

import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.OverlayConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.peers.Hpa;
import io.swell.simulator.swell.ClusterSimulation.Load;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.DoubleConsumer;

/** Simulates servers for which Swell only advises, while an HPA sets the number of nodes from that advice. A node is one pod. */
public final class FedHpa {

    private final List<Load> loads;
    private final NodePoolConfig pool;
    private final ClusterSimulation simulation;
    private final Hpa hpa;

    private FedHpa(SwellSettings settings, List<Load> servers, double phase) {
        this.loads = servers.stream().map(FedHpa::advised).toList();
        this.pool = settings.nodePools().getFirst();
        this.simulation = new ClusterSimulation(settings, loads, phase);
        Conditions bounds = loads.getFirst().conditions().withBounds(pool.minNodes(), pool.maxNodes());
        this.hpa = new Hpa(Hpa.Behavior.FOLLOWING, bounds, simulation.controller.nodes());
    }

    /** Whether the loads are those of one Deployment whose pods only serve. */
    public static boolean fits(SwellSettings settings, List<Load> loads) {
        return settings.nodePools().size() == 1
                && loads.stream().allMatch(load -> load.deployment().isServer());
    }

    /** As {@link ClusterSimulation#run}, for loads that it {@link #fits}. */
    public static ClusterOutcome run(SwellSettings settings, List<Load> loads, double phase, DoubleConsumer progress) {
        FedHpa fed = new FedHpa(settings, loads, phase);
        fed.simulation.eachSecond(fed::sync);
        return fed.simulation.play(progress);
    }

    /** An HPA keeps at least one pod. */
    private static Load advised(Load load) {
        AutoscalingConfig scaling = load.deployment().autoscaling();
        OverlayConfig given = scaling.overlays();
        OverlayConfig advising = new OverlayConfig(
                given.schedule(), true, given.fallback(), given.stopAtBottleneck(), given.shareWhenQuiet());
        return new Load(
                load.deployment().with(scaling.withOverlays(advising)),
                load.trace(),
                load.conditions().withWarmReplicas(Math.max(1, load.conditions().warmReplicas())));
    }

    private void sync(long second) {
        if (second % Hpa.SYNC_SECONDS != 0) {
            return;
        }
        List<String> pods = simulation.stayingNodes();
        hpa.see(new Hpa.Sample(wanted(), pods.size())).ifPresent(seen -> {
            int count = hpa.byAverageValue((double) second, seen, 1, pods.size());
            List<String> newest = pods.stream().skip(count).toList();
            simulation.controller.node(
                    new NodeCommand.Call(pool.name(), OptionalInt.of(count), OptionalInt.empty(), newest, Map.of()));
        });
    }

    private int wanted() {
        return loads.stream()
                .mapToInt(load -> simulation
                        .controller
                        .cycle
                        .verdicts()
                        .status(load.deployment(), false)
                        .orElseThrow()
                        .wanted())
                .max()
                .orElseThrow();
    }
}
