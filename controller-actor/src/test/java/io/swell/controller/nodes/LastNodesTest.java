package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.SimulatedPlatform.Fate;
import io.swell.controller.nodes.machines.PoolOrders;
import io.swell.controller.nodes.machines.Times;
import io.swell.controller.saved.SavedPool;
import io.swell.shared.protocol.Term;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pool's minimum, removals that are called off, and an operator's stop. */
class LastNodesTest {

    /** Each replica fills a node. */
    private static final String CLUSTER = """
            node-pools.general { resources.cpu = 1, min-nodes = %d, max-nodes = 5, spare = 0, keep-empty = 4s, start-time = 10s, start-timeout = 1m }
            deployments.web { resources.cpu = 1, autoscaling { look-back-period = 2s, max-replicas = 8 } }
            """;

    private static PooledCluster running(int minimum, int replicas) {
        PooledCluster cluster = new PooledCluster(CLUSTER.formatted(minimum));
        cluster.platform().namesZero = true;
        cluster.platform().ordered = 1;
        return cluster.scale("web", replicas).run(40);
    }

    /** Returns the node that the provider does not end. */
    private static SimulatedHost sealOneOfTwo(PooledCluster cluster) {
        cluster.platform().keepsNodes = true;
        return cluster.scale("web", 1).run(15).hosts().stream()
                .filter(host -> !host.isReady())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void foreignMembersCountNeitherForTheMinimumNorForTheMaximum() {
        PooledCluster cluster = running(2, 1);
        cluster.outside.add(new SimulatedHost("general", "preview-1", 1, cluster.platform().offered));
        cluster.outside.add(new SimulatedHost("general", "preview-2", 1, cluster.platform().offered));

        assertThat(cluster.run(60).platform().machines).containsOnlyKeys("general-1", "general-2");
        assertThat(cluster.pool().troubles()).singleElement().asString().contains("preview-1", "counts as no capacity");
        assertThat(cluster.scale("web", 5).run(30).platform().machines).hasSize(5);
        assertThat(cluster.outside).allMatch(host -> host.isReady() && host.replicas.isEmpty());
    }

    @Test
    void membersWithWrongIdsAreNotOrderedAgainForTheMinimum() {
        PooledCluster cluster = new PooledCluster(CLUSTER.formatted(2));
        cluster.platform().fate = Fate.MISNAMED;

        assertThat(cluster.scale("web", 2).run(200).platform().orders).isEqualTo(2);
        assertThat(cluster.running("web")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Integer.MAX_VALUE})
    void theCountStaysAtTheMinimumWhileNoNodeStarts(int quota) {
        PooledCluster cluster = new PooledCluster(CLUSTER.formatted(2));
        cluster.platform().fate = Fate.CRASH_LOOP;
        cluster.platform().quota = quota;
        cluster.run(10);
        for (int step = 0; step < 1_200; step++) {
            assertThat(cluster.run(0.5).platform().ordered).isGreaterThanOrEqualTo(2);
        }

        cluster.platform().fate = Fate.JOIN;
        cluster.platform().quota = Integer.MAX_VALUE;
        cluster.runUntil(
                () -> cluster.hosts().size() == 2 && cluster.platform().machines.size() == 2, 1_200);
    }

    @Test
    void aPoolOfAFixedSizeIsRolledOneNodeAtATime() {
        PooledCluster cluster = running(5, 1);
        cluster.scaler.planner().roll("general");
        for (int step = 0; step < 400; step++) {
            assertThat(cluster.run(0.5).hosts())
                    .filteredOn(SimulatedHost::isReady)
                    .hasSizeGreaterThanOrEqualTo(4);
        }
        assertThat(cluster.hostsSoFar()).isEqualTo(10);
    }

    @Test
    void aNeededNodeIsReadyImmediatelyAndTakesReplicasOnceNoCallCanEndIt() {
        PooledCluster cluster = running(1, 2);
        SimulatedHost host = sealOneOfTwo(cluster);

        cluster.scale("web", 2).run(2).platform().keepsNodes = false;
        assertThat(host.isReady()).isTrue();
        assertThat(cluster.run(5).running("web")).isOne();
        assertThat(cluster.run(8).running("web")).isEqualTo(2);
        assertThat(cluster.run(30).hostsSoFar()).isEqualTo(2);
    }

    @Test
    void aNodeThatTheProviderDoesNotEndServesBetweenAttempts() {
        PooledCluster cluster = running(1, 2);
        SimulatedHost host = sealOneOfTwo(cluster);

        cluster.runUntil(host::isReady, 120);
        cluster.platform().keepsNodes = false;
        assertThat(cluster.run(110).hosts()).contains(host);
        assertThat(cluster.run(20).hosts()).doesNotContain(host);
    }

    @Test
    void aNodeWithoutItsOwnWorkServesUntilItIsReplaced() {
        PooledCluster cluster = running(1, 2);
        SimulatedHost host = sealOneOfTwo(cluster);
        host.lacksOwnWork = true;
        cluster.platform().startMicros = 14 * Times.SECOND;

        cluster.scale("web", 2).runUntil(() -> !host.running("web").isEmpty(), 20);
        cluster.platform().keepsNodes = false;
        assertThat(cluster.run(60).hosts()).hasSize(2).doesNotContain(host);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void anOperatorsZeroStaysUntilTheCountIsRaised(int minimum) {
        PooledCluster cluster = running(minimum, 3);
        cluster.platform().stop(cluster.now);
        cluster.run(60).failOver();

        assertThat(cluster.run(60).platform().ordered).isZero();
        assertThat(cluster.pool().troubles()).singleElement().asString().startsWith("an operator has scaled it to 0");
        cluster.platform().growTo(1, cluster.now);
        assertThat(cluster.run(30).running("web")).isEqualTo(3);
    }

    @Test
    void swellsOwnZeroIsNoStopWheneverTheControllerDies() {
        for (int steps = 0; steps < 24; steps++) {
            PooledCluster cluster = running(0, 2);
            cluster.scale("web", 0).run(steps / 2.0).failOver();
            assertThat(cluster.run(30).platform().ordered).isZero();

            cluster.apply("node-pools.general.min-nodes = 1").failOver();
            assertThat(cluster.run(30).hosts()).hasSize(1);
        }
    }

    @Test
    void whetherNodesAreExpectedIsSavedAndUnknownInWhatVersion07Saved() {
        PoolOrders orders = running(0, 1).scaler.planner().orders().get(0);
        String text = new SavedPool(new Term(1, 1), 0, Optional.empty(), orders).text();

        assertThat(SavedPool.parse("general", text).orders().expectsNodes()).contains(true);
        assertThat(SavedPool.parse("general", text.replace(",\"expectsNodes\":true", ""))
                        .orders()
                        .expectsNodes())
                .isEmpty();
    }

    @Test
    void aNewControllerThatGetsNoListingReopensSealedNodes() {
        PooledCluster cluster = running(1, 2);
        sealOneOfTwo(cluster);
        cluster.platform().outage = "too many requests";
        cluster.failOver();

        assertThat(cluster.scale("web", 2).run(40).running("web")).isEqualTo(2);
    }
}
