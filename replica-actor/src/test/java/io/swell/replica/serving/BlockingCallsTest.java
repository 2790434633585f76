package io.swell.replica.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/** Callers that each send their next request when they have an answer, and a handler that blocks. */
final class BlockingCallsTest {

    private enum Message {
        REQUEST,
        MARKER
    }

    private final Queue<Message> mailbox = new ArrayDeque<>();
    private final List<Duration> limited = new ArrayList<>();
    private BlockingCalls calls = withSlots(2);
    private long nowNanos = -5;

    @Test
    void aHandlerThatBlocksWhileRequestsWaitLimitsItsReplica() {
        answer(10, 4, call -> 1_000);
        assertThat(limited).isEmpty();

        answer(10, 1, call -> 1_000);
        assertThat(limited).containsExactly(Duration.ofSeconds(1));
    }

    @Test
    void manyShortBlocksCountAsMuchAsAFewLongOnes() {
        answer(2, 1_000, call -> 5);
        assertThat(limited).containsExactly(Duration.ofMillis(5));
    }

    @Test
    void isReportedOnce() {
        answer(10, 100, call -> 1_000);
        assertThat(limited).hasSize(1);
    }

    @Test
    void blockingCostsNothingWhileNoRequestWaits() {
        answer(1, 100, call -> 1_000);
        assertThat(limited).isEmpty();
    }

    @Test
    void aSlowFirstCallIsNotEnough() {
        answer(10, 1_000, call -> call < 2 ? 60_000 : 0);
        assertThat(limited).isEmpty();
    }

    @Test
    void pausesOfABusyMachineDoNotCount() {
        answer(10, 100_000, call -> call % 3 == 0 ? 0 : 40);
        assertThat(limited).isEmpty();
    }

    @Test
    void blockingCostsNothingWithASingleSlot() {
        calls = withSlots(1);
        answer(10, 100, call -> 1_000);
        assertThat(limited).isEmpty();
    }

    private BlockingCalls withSlots(int slots) {
        return new BlockingCalls(slots, () -> mailbox.add(Message.MARKER), limited::add);
    }

    private void answer(int callers, int requests, IntToLongFunction millis) {
        while (mailbox.stream().filter(Message.REQUEST::equals).count() < callers) {
            mailbox.add(Message.REQUEST);
        }
        for (int call = 0; call < requests; ) {
            if (mailbox.remove() == Message.MARKER) {
                calls.markerArrived();
            } else {
                calls.begins(nowNanos);
                nowNanos += Duration.ofMillis(millis.applyAsLong(call++)).toNanos();
                calls.returned(nowNanos);
                mailbox.add(Message.REQUEST);
            }
        }
    }
}
