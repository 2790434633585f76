package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.trace.CallContext;
import io.swell.shared.transport.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Four messages are open at a replica that says nothing, in virtual time. */
class InquiriesTest extends DrivenHandle {

    private final List<Long> asked = new ArrayList<>();
    private final List<Boolean> holdUps = new ArrayList<>();
    private final List<Integer> deadLetters = new ArrayList<>();
    private long now;
    private boolean isThirdOver = true;
    private boolean answersComeBack = true;

    InquiriesTest() {
        MessageRouting routing = new MessageRouting(dispatcher, Nanos.LONGEST, () -> CallContext.NONE);
        ReplicaLoad replica = Loads.replica(0);
        replica.paced(new ReplicaPace(ServingState.SERVING, SECOND, 4, true));
        route(Loads.table(4, List.of(replica)), 0);
        RoutedMessage.Source router = Loads.router(deadLetters);
        routing.route(
                IntStream.range(0, 4)
                        .mapToObj(number -> new RoutedMessage(number, null, router, null))
                        .toList(),
                null,
                0,
                0);
        sent.get(2).travels(new Passage() {
            @Override
            public boolean withdraw() {
                return false;
            }

            @Override
            public boolean isOver() {
                return isThirdOver;
            }
        });
    }

    @Override
    public void inquire(Attempt attempt) {
        asked.add(attempt.id());
    }

    @Override
    public Optional<Passage> roundTrip(ReplicaId replica) {
        return Optional.of(new Passage() {
            @Override
            public boolean withdraw() {
                return false;
            }

            @Override
            public boolean isOver() {
                return answersComeBack;
            }
        });
    }

    @Override
    public void heldUp(boolean byLink, long longestWaitNanos) {
        holdUps.add(byLink);
    }

    private void pass(long millis) {
        asked.clear();
        long end = now + millis * MILLI;
        while (dispatcher.nextDue().orElseThrow() <= end) {
            dispatcher.dispatch(dispatcher.nextDue().orElseThrow());
        }
        now = end;
    }

    @Test
    void longJobsCostFewQuestionsAndBlameNoLink() {
        pass(200);
        assertThat(asked).containsExactly(1L, 4L);

        pass(9_800);
        pass(10_000);
        assertThat(asked).hasSize(8 * 2 + 2 * 4);
        assertThat(holdUps).isEmpty();
    }

    @Test
    void aHangingConnectionBackIsBlamedAlthoughAllMessagesHaveArrived() {
        pass(3_000);
        answersComeBack = false;
        pass(5_000);
        assertThat(holdUps).hasSize(5).containsOnly(true);

        answersComeBack = true;
        pass(5_000);
        assertThat(holdUps).hasSize(5);
    }

    @Test
    void afterALossAllAreAskedFor() {
        pass(200);
        replies.unknown(new RequestUnknown(1), now);

        pass(200);
        assertThat(asked).containsExactly(2L, 3L, 4L);

        pass(1_000);
        assertThat(holdUps).containsExactly(true);
    }

    @Test
    void noQuestionOvertakesAMessageOnItsWay() {
        isThirdOver = false;
        pass(60_000);
        assertThat(asked).containsOnly(1L, 2L);
        assertThat(holdUps).hasSize(60).containsOnly(true);

        isThirdOver = true;
        pass(200);
        assertThat(asked).contains(4L);
    }

    /** The replica refuses all open messages, and the handle sends them again. */
    private void refuseAll(boolean areMissing) {
        for (Attempt attempt : sent.stream().distinct().toList()) {
            if (attempt.stage() == Attempt.Stage.SENT) {
                replies.refused(
                        new RequestRefused(attempt.id(), attempt.replica().replica(), false, false, 0, areMissing),
                        now);
            }
        }
        pass(1_000);
    }

    @Test
    void aMessageThatNeverGetsThroughIsGivenUpWithoutThoseBehindIt() {
        for (int i = 1; i < ReplicaReplies.MOST_LOSSES; i++) {
            refuseAll(true);
            refuseAll(false);
        }
        assertThat(deadLetters).isEmpty();

        refuseAll(true);

        assertThat(deadLetters).containsExactly(0);
        assertThat(sent.stream()
                        .filter(it -> it.stage() == Attempt.Stage.SENT)
                        .distinct()
                        .map(Loads::numbersIn))
                .containsExactly(List.of(1), List.of(2), List.of(3));
    }
}
