package io.swell.controller.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.status.diagnosis.Cause;
import org.junit.jupiter.api.Test;

/** What the status makes of the news that routers send beside their load. */
class HoldUpsTest {

    private final PlayedActors tax = new PlayedActors(PlayedActors.README).play(10);

    private void playWithLinkFaults(int seconds) {
        for (int i = 0; i < seconds; i++) {
            tax.report(true, 0);
            tax.play(1);
        }
    }

    @Test
    void itBlamesTheLinkForTheBacklogOfAFaultAndThenStops() {
        tax.mostRate = 2;
        playWithLinkFaults(20);
        tax.play(10);

        assertThat(tax.status().detail()).contains("the network link to a node");

        assertThat(tax.play(15).cause()).isNotEqualTo(Cause.NETWORK);
    }

    @Test
    void aFaultThatIsOverDoesNotExplainAnOlderOverload() {
        tax.mostRate = 2;
        tax.play(30);
        playWithLinkFaults(1);
        assertThat(tax.cause()).isEqualTo(Cause.NETWORK);

        assertThat(tax.play(5).cause()).isNotEqualTo(Cause.NETWORK);
    }

    @Test
    void aQueueThatIsNewHereButHasWaitedElsewhereIsNotHealthy() {
        tax.rate = 500;
        tax.mostRate = 10;
        assertThat(tax.play(3).status().degraded()).isFalse();

        tax.report(false, 40);

        assertThat(tax.play(1).status().detail()).contains("the oldest for 40");
    }

    @Test
    void whatWasQueuedInAProcessThatDiesHasFailed() {
        tax.mostRate = 0;
        int queued = tax.play(3).status().queued();

        tax.loseSender();

        assertThat(queued).isEqualTo(30);
        assertThat(tax.status().failed()).isEqualTo(queued);
    }
}
