package io.swell.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.shutdown.Prospects.Host;
import org.junit.jupiter.api.Test;

class ProspectsTest {

    private static final boolean PORT = true;
    private static final boolean NO_PORT = false;
    private static final boolean WITH_OTHERS = true;
    private static final boolean ALONE = false;

    @Test
    void theLastNodeOfAPoolKeepsItsPortOpenForASuccessor() {
        Prospects last = new Prospects(Host.IN_POOL, PORT, ALONE);

        assertThat(last.expectsSuccessor()).isTrue();
        assertThat(last.handsOverBeforePortCloses()).isTrue();
    }

    @Test
    void outsidePoolsOnlyARunningNodeCanTakeOver() {
        Prospects alone = new Prospects(Host.OUTSIDE_POOLS, PORT, ALONE);
        Prospects withOthers = new Prospects(Host.OUTSIDE_POOLS, PORT, WITH_OTHERS);

        assertThat(alone.expectsSuccessor()).isFalse();
        assertThat(alone.handsOverBeforePortCloses()).isFalse();
        assertThat(withOthers.expectsSuccessor()).isTrue();
        assertThat(withOthers.handsOverBeforePortCloses()).isTrue();
    }

    @Test
    void streamsGetTimeInAPoolOrAtAPort() {
        assertThat(new Prospects(Host.IN_POOL, NO_PORT, ALONE).awaitsStreams()).isTrue();
        assertThat(new Prospects(Host.NONE, PORT, ALONE).awaitsStreams()).isTrue();
        assertThat(new Prospects(Host.OUTSIDE_POOLS, NO_PORT, WITH_OTHERS).awaitsStreams())
                .isFalse();
    }

    @Test
    void afterTheDrainStreamsGetTimeOnlyIfOtherNodesFeedThem() {
        assertThat(new Prospects(Host.IN_POOL, PORT, WITH_OTHERS).awaitsStreamsAfterDrain())
                .isTrue();
        assertThat(new Prospects(Host.IN_POOL, PORT, ALONE).awaitsStreamsAfterDrain())
                .isFalse();
    }

    @Test
    void messagesWaitForSlotsWhileAnyNodeCanRunReplicas() {
        assertThat(new Prospects(Host.OUTSIDE_POOLS, NO_PORT, ALONE).hasReplicaHosts())
                .isTrue();
        assertThat(new Prospects(Host.NONE, NO_PORT, WITH_OTHERS).hasReplicaHosts())
                .isTrue();
        assertThat(new Prospects(Host.NONE, NO_PORT, ALONE).hasReplicaHosts()).isFalse();
    }
}
