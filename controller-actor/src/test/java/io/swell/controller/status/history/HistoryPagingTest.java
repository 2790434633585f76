package io.swell.controller.status.history;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.HistoryCommand.GetHistory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryPagingTest {

    private final ActorTestKit kit = ActorTestKit.create();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void splitsAnAnswerThatIsTooLargeForAMessage() {
        TestProbe<HistoryAnswer> asker = kit.createTestProbe(HistoryAnswer.class);
        ActorRef<HistoryCommand> keeper = kit.spawn(HistoryActor.create(List::of));
        ClusterHistory history = HistoryCopiesTest.busy(300);
        HistoryCopies copies = new HistoryCopies(history);
        for (int i = 0; i < 10; i++) {
            copies.update(List.of(keeper));
        }

        String after = "";
        int found = 0;
        HistoryAnswer answer;
        do {
            keeper.tell(new GetHistory(List.of(), after, 60_000, 60, asker.getRef()));
            answer = asker.receiveMessage(Duration.ofSeconds(20));
            found += answer.found().size();
            after = answer.found().get(answer.found().size() - 1).deployment().name();
        } while (!answer.last());
        assertThat(found).isEqualTo(300);
    }
}
