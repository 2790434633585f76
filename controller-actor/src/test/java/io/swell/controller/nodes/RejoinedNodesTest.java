package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejoinedNodesTest {

    private final PooledCluster cluster = new PooledCluster("deployments.shop {}");
    private SimulatedHost host = cluster.addOutside("a", 8);

    private void replaceHost(boolean hasRejoined) {
        cluster.outside.remove(host);
        cluster.run(2);
        SimulatedHost next = new SimulatedHost("", host.id, cluster.now, host.resources);
        next.rejoinedFrom = hasRejoined ? Optional.of(host.process) : Optional.empty();
        cluster.outside.add(next);
        host = next;
        cluster.run(10);
    }

    private boolean hasSuspects() {
        return !cluster.fleet.quarantine().restraints().isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lossesInARowRaiseSuspicionUnlessTheJvmOutlivedThem(boolean hasRejoined) {
        cluster.scale("shop", 1).run(10);
        for (int loss = 0; loss < 6; loss++) {
            replaceHost(hasRejoined);
        }

        assertThat(hasSuspects()).isEqualTo(!hasRejoined);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostFirstStartRaisesSuspicionUnlessTheJvmOutlivedIt(boolean hasRejoined) {
        cluster.scale("shop", 1).run(1);
        replaceHost(hasRejoined);

        assertThat(hasSuspects()).isEqualTo(!hasRejoined);
    }

    @Test
    void aRemovalDoesNotCompleteARowOfLosses() {
        cluster.scale("shop", 1).run(10);
        for (int loss = 0; loss < 3; loss++) {
            replaceHost(false);
        }

        replaceHost(true);
        assertThat(hasSuspects()).isFalse();

        replaceHost(false);
        assertThat(hasSuspects()).isTrue();
    }
}
