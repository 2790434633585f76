package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Occupancy;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.NodeCommand.Call;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.nodes.providers.PoolGate;
import io.swell.node.membership.Downing.Cause;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pool of a {@link ModelCluster}. Each controller has Swell's own {@link Pool}, and needs a fixed number of machines. */
final class ModelCloud {

    private static final int START_SECONDS = 15;
    private static final NodePoolConfig CONFIG = SwellSettings.fromConfig(ConfigFactory.parseString(
                            "swell.node-pools.general { provider = processes, resources.cpu = 1, max-nodes = 20, start-time = 15s }")
                    .withFallback(ConfigFactory.defaultReference()))
            .nodePools()
            .get(0);

    final List<String> terminated = new ArrayList<>();
    int needed;

    private final ModelCluster cluster;
    private final Map<ModelNode, Pool> pools = new HashMap<>();
    private int launched;

    ModelCloud(ModelCluster cluster) {
        this.cluster = cluster;
    }

    List<String> machines() {
        return cluster.nodes()
                .filter(node -> node.host.isInPool)
                .map(node -> node.host.name)
                .toList();
    }

    ProviderAnswer list() {
        List<NodeListing.Node> nodes = machines().stream()
                .map(id -> new NodeListing.Node(id, NodeListing.State.RUNNING))
                .toList();
        return new ProviderAnswer(CONFIG.name(), Optional.of(new NodeListing(nodes.size(), nodes)), Map.of());
    }

    /** An order follows a listing immediately, in a second turn. */
    void scale(ModelNode controller) {
        if (turn(controller)) {
            turn(controller);
        }
    }

    /** Returns whether the provider was called. */
    private boolean turn(ModelNode controller) {
        long now = controller.millis() * 1_000;
        Pool pool = pools.computeIfAbsent(controller, first -> new Pool(CONFIG));
        PoolGate.Permit permit = controller.membership.lease().at(controller.millis());
        List<HostState> members = controller.gossip.members.keySet().stream()
                .filter(node -> node.host.isInPool)
                .map(node -> new HostState(
                        node.process,
                        new HostNode(CONFIG.name(), node.host.name, false, false, 0, /* zone= */ ""),
                        HostKind.PLAIN,
                        1,
                        Phase.OPEN,
                        controller.talksTo(node),
                        CONFIG.resources(),
                        List.of(),
                        Map.of(),
                        RegisteredHandlers.ANY,
                        Map.of(),
                        Optional.empty(),
                        Occupancy.NONE))
                .toList();
        pool.line.suspend(permit.doubt(), permit.mayGrow(), now);
        pool.observe(members, now);
        pool.judge(since -> 0, true, List.of(), now);
        pool.machines.exits.takeEnded().forEach(ended -> controller.down(ended.address(), Cause.UNLISTED));
        int lacking = needed - members.size();
        int more = Math.max(0, Math.min(lacking - pool.coming(), pool.headroom(now)));
        pool.lost.terminateNext(lacking > 0 && pool.coming() + more > 0, lacking > pool.coming() + more, now);
        Optional<Call> next = pool.nextCall(more, now);
        next.ifPresent(call -> {
            carryOut(call, lacking);
            pool.line.answered(list(), now);
        });
        return next.isPresent();
    }

    private void carryOut(Call call, int lacking) {
        while (machines().size() < call.growTo().orElse(0)) {
            cluster.add("m" + ++launched, START_SECONDS);
        }
        List<String> existing =
                call.remove().stream().filter(machines()::contains).toList();
        long serving = existing.stream()
                .filter(machine -> cluster.node(machine).isMember())
                .count();
        assertThat(serving)
                .as("serving machines terminated while %d are not replaced%n%s", lacking, cluster)
                .isLessThanOrEqualTo(lacking > 0 ? 0 : 1);
        terminated.addAll(existing);
        existing.forEach(cluster::destroy);
    }
}
