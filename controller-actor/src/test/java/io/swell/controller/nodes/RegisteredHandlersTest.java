package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView;
import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.LocalPoolCounts;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Nodes of several roles, each with the handlers of its role. Both deployments have the same version. */
class RegisteredHandlersTest {

    private static final String DEPLOYMENTS = "deployments { tax {}, shipping {} }\n";
    private static final String POOL = "{ resources.cpu = 2, max-nodes = 5, spare = 0, keep-empty = 20s }";
    private static final String ONE_POOL = DEPLOYMENTS + "node-pools.shipping " + POOL + "\n";

    /** The wrong pool for tax is the cheaper one. */
    private static final String TWO_POOLS = ONE_POOL + "node-pools.tax " + POOL
            + "\nnode-pools { tax.price-per-hour = 2, shipping.price-per-hour = 1 }\n";

    private static final DeploymentId TAX = new DeploymentId("tax");

    @Test
    void replicasStartOnlyWhereTheirHandlerIs() {
        PooledCluster cluster = new PooledCluster(DEPLOYMENTS);
        SimulatedHost tax = add(cluster, "a", "tax");
        add(cluster, "b", "shipping");
        add(cluster, "c");

        cluster.scale("tax", 6).run(120);

        assertThat(tax.running("tax")).hasSize(4);
        assertThat(cluster.orders).allMatch(order -> order.host().equals(tax.process));
        assertThat(cluster.fleet.of(TAX).detail()).endsWith("free; its handler is registered on 1 of 3 nodes");
        assertThat(cluster.scale("shipping", 2).run(10).running("shipping")).isEqualTo(2);
    }

    @Test
    void aHostThatReportsNoHandlersGetsReplicas() {
        PooledCluster cluster = new PooledCluster(DEPLOYMENTS);
        add(cluster, "a", "shipping");
        SimulatedHost older = cluster.addOutside("b", 4);

        cluster.scale("tax", 2).run(10);

        assertThat(older.running("tax")).hasSize(2);
    }

    @Test
    void aHandlerThatIsAClassNeedsNoRegistration() {
        PooledCluster cluster = new PooledCluster(DEPLOYMENTS + "deployments.tax.handler = com.acme.Tax");
        add(cluster, "a");

        assertThat(cluster.scale("tax", 2).run(10).running("tax")).isEqualTo(2);
    }

    @Test
    void theStatusSaysThatNoNodeHasTheHandlerUntilOneRegistersIt() {
        PooledCluster cluster = new PooledCluster(DEPLOYMENTS);
        SimulatedHost host = add(cluster, "a", "shipping");

        FleetView early = cluster.scale("tax", 1).run(5).fleet.of(TAX);
        assertThat(early.detail()).startsWith("1 replica fits on no node: no node has registered its handler");
        assertThat(early.health()).isEqualTo(DeploymentHealth.DEGRADED);
        assertThat(cluster.run(10).fleet.of(TAX).health()).isEqualTo(DeploymentHealth.UNHEALTHY);
        assertThat(cluster.orders).isEmpty();

        host.handlers = handlers("shipping", "tax");
        assertThat(cluster.run(2).running("tax")).isEqualTo(1);
        assertThat(cluster.fleet.of(TAX).health()).isEqualTo(DeploymentHealth.HEALTHY);
    }

    @Test
    void aReplacedPoolThatNoCodeHasCreatedIsCalledThat() {
        PooledCluster cluster = new PooledCluster(DEPLOYMENTS);
        cluster.fleet.replacesPool(TAX, "/office/tax", false);
        SimulatedHost host = add(cluster, "a", "shipping");

        assertThat(cluster.scale("tax", 1).run(5).fleet.of(TAX).detail())
                .isEqualTo("no code has created the pool /office/tax");

        host.handlers = handlers("shipping", "tax");
        assertThat(cluster.run(2).fleet.of(TAX).detail()).isEmpty();
    }

    @Test
    void aLocalPoolGetsNoNodeBeforeOrAfterItsCreation() {
        PooledCluster control = new PooledCluster(ONE_POOL);
        add(control, "a", "shipping");
        assertThat(control.scale("tax", 8).run(60).orders).isNotEmpty();

        PooledCluster declared = new PooledCluster(ONE_POOL);
        declared.fleet.replacesPool(TAX, "/office/tax", true);
        add(declared, "a", "shipping");
        assertThat(declared.scale("tax", 8).run(60).orders).isEmpty();

        PooledCluster inCode = new PooledCluster(ONE_POOL);
        SimulatedHost host = add(inCode, "a", "shipping");
        LocalPoolCounts.Actors actors = new LocalPoolCounts.Actors(0, 8, 0, 0, 0, true);
        inCode.fleet.localPoolsReported(
                host.process,
                List.of(new LocalPoolCounts(
                        TAX, 1, 8, 2, LocalPoolHold.NONE, actors, 900, List.of(), MessageFindings.NONE)),
                false);
        assertThat(inCode.scale("tax", 8).run(60).orders).isEmpty();
        assertThat(inCode.fleet.running(TAX)).isEqualTo(8);
        assertThat(inCode.fleet.health(TAX)).isEqualTo(DeploymentHealth.HEALTHY);
    }

    @Test
    void aLeavingNodeDoesNotWaitForAPoolOrNodeWithoutTheHandler() {
        PooledCluster cluster = withRoles(ONE_POOL + "node-pools.shipping.min-nodes = 1");
        SimulatedHost tax = add(cluster, "a", "tax");
        assertThat(cluster.scale("tax", 2).run(60).running("tax")).isEqualTo(2);

        tax.leaving = true;

        assertThat(cluster.run(3).running("tax")).isZero();
        assertThat(cluster.orders)
                .filteredOn(ReplicaOperation.Start.class::isInstance)
                .hasSize(2);
    }

    @Test
    void onlyThePoolWithTheHandlerGrowsAndNoNodeIsEmptiedOntoAnotherRole() {
        PooledCluster cluster =
                withRoles(TWO_POOLS + "node-pools.shipping.min-nodes = 1").run(60);

        cluster.scale("tax", 5).run(60);
        assertThat(cluster.running("tax")).isEqualTo(5);
        assertThat(cluster.platform("tax").orders).isEqualTo(3);

        cluster.scale("tax", 1).run(3_600);
        assertThat(cluster.running("tax")).isEqualTo(1);
        assertThat(cluster.platform("tax").machines).hasSize(1);
        assertThat(cluster.platform("shipping").orders).isEqualTo(1);
        assertThat(cluster.commands).noneMatch(NodeCommand.Open.class::isInstance);
    }

    @Test
    void anEmptyPoolIsRememberedForWhatItsNodesHad() {
        PooledCluster cluster = withRoles(TWO_POOLS);
        assertThat(cluster.scale("tax", 1).run(120).running("tax")).isEqualTo(1);
        assertThat(cluster.scale("tax", 0).run(7_200).hosts()).isEmpty();

        assertThat(cluster.scale("tax", 1).run(20).running("tax")).isEqualTo(1);
        assertThat(cluster.platform("shipping").orders).isEqualTo(1);
    }

    @Test
    void aPoolWhoseNodesLackTheHandlerBuysNoneUntilItIsRolled() {
        PooledCluster cluster =
                withRoles(ONE_POOL + "node-pools.shipping.min-nodes = 1").run(60);

        cluster.scale("tax", 2).run(3_600);
        assertThat(cluster.platform().orders).isEqualTo(1);
        assertThat(cluster.status().troubles())
                .containsExactly(
                        "no node is requested for tax: the newest node of each pool that fits has not registered its handler");

        cluster.beforeReport = host -> host.handlers = host.handlers.or(() -> handlers("shipping", "tax"));
        assertThat(cluster.apply("node-pools.shipping.version = 2").run(60).running("tax"))
                .isEqualTo(2);
    }

    @Test
    void anEmptyPoolTriesANodeAgainAfterAQuarterOfAnHour() {
        PooledCluster cluster = withRoles(ONE_POOL).scale("tax", 1).run(800);
        assertThat(cluster.platform().orders).isEqualTo(1);

        cluster.beforeReport = host -> host.handlers = handlers("tax");
        assertThat(cluster.run(200).running("tax")).isEqualTo(1);
    }

    @Test
    void aNewNodeHasTimeToRegisterItsHandlers() {
        PooledCluster cluster = withRoles(ONE_POOL).scale("tax", 1);
        cluster.runUntil(() -> !cluster.hosts().isEmpty(), 60);
        cluster.run(5).beforeReport = host -> host.handlers = handlers("tax");

        assertThat(cluster.run(2).running("tax")).isEqualTo(1);
        assertThat(cluster.run(60).platform().orders).isEqualTo(1);
    }

    @Test
    void aRollStopsIfNewNodesLackAHandler() {
        PooledCluster cluster = withRoles(DEPLOYMENTS + "node-pools.tax " + POOL)
                .scale("tax", 2)
                .run(60);
        cluster.beforeReport = host -> host.handlers = host.handlers.or(RegisteredHandlersTest::handlers);

        cluster.apply("node-pools.tax.version = 2").run(120);

        assertThat(cluster.running("tax")).isEqualTo(2);
        assertThat(cluster.pool().troubles()).anyMatch(it -> it.contains("it has not registered the handler"));
    }

    /** The nodes of each pool have the handler of that name. */
    private static PooledCluster withRoles(String hocon) {
        PooledCluster cluster = new PooledCluster(hocon);
        cluster.beforeReport = host -> host.handlers = host.handlers.or(() -> handlers(host.pool));
        return cluster;
    }

    private static SimulatedHost add(PooledCluster cluster, String name, String... deployments) {
        SimulatedHost host = cluster.addOutside(name, 4);
        host.handlers = handlers(deployments);
        return host;
    }

    private static Optional<RegisteredHandlers> handlers(String... deployments) {
        return Optional.of(RegisteredHandlers.of(
                Stream.of(deployments).map(DeploymentId::new).toList()));
    }
}
