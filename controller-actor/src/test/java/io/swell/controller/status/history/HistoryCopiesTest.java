package io.swell.controller.status.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.status.history.DeploymentSample.Levels;
import io.swell.controller.status.history.DeploymentSample.Requests;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.HistoryCommand.KeepCopy;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryCopiesTest {

    private static final long START = 3_600_000_000L;

    /** One minute of history for this many deployments, each with one request every two seconds. */
    static ClusterHistory busy(int deployments) {
        ClusterHistory history = new ClusterHistory();
        for (long now = START; now < START + 60_000; now += 2_000) {
            history.add(new ClusterSample(now, now + 2_000, requests(deployments), List.of(), Map.of()));
        }
        return history;
    }

    private static List<DeploymentSample> requests(int deployments) {
        List<DeploymentSample> samples = new ArrayList<>();
        for (int i = 0; i < deployments; i++) {
            samples.add(new DeploymentSample(
                    new DeploymentId("d" + i),
                    new Requests(1, 0, 0, 0),
                    0.5,
                    new Levels(1, 0, 1, 1, 0, 0, /* slots= */ 0, CallUse.NONE),
                    new DeploymentSample.Work(0, 0)));
        }
        return samples;
    }

    @Test
    void aNewCopyGetsEverythingAndThenChanges() {
        ClusterHistory history = busy(100);
        HistoryCopies copies = new HistoryCopies(history);
        TestInbox<HistoryCommand> keeper = TestInbox.create();
        ClusterHistory there = new ClusterHistory();

        int rounds = 0;
        while (there.deploymentsAfter("").size() < 100) {
            copies.update(List.of(keeper.getRef()));
            List<HistoryCommand> messages = keeper.getAllReceived();
            assertThat(messages).hasSizeBetween(1, 10);
            messages.forEach(message -> ((KeepCopy) message).copies().forEach(there::take));
            rounds++;
        }
        assertThat(rounds).isGreaterThan(1);

        copies.update(List.of(keeper.getRef()));
        assertThat(keeper.hasMessages()).as("a message without a change").isFalse();

        history.add(new ClusterSample(START + 60_000, START + 82_000, requests(100), List.of(), Map.of()));
        copies.update(List.of(keeper.getRef()));
        keeper.getAllReceived().forEach(message -> ((KeepCopy) message).copies().forEach(there::take));
        for (DeploymentId deployment : history.deploymentsAfter("")) {
            assertThat(there.steps(deployment, 20_000, START, 4).total(Measure.ARRIVALS))
                    .isCloseTo(30 + 20.0 / 22, within(0.01));
            assertThat(there.steps(deployment, 20_000, START, 4).total(Measure.WATCHED))
                    .isEqualTo(80);
        }
    }
}
