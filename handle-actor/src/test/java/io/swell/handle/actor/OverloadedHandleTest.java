package io.swell.handle.actor;

import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.handle.RequestFailure;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OverloadedHandleTest {

    private static final CallChain LOW = CallChain.NONE.withPriority(-1);
    private static final CallChain HIGH = CallChain.NONE.withPriority(1);

    private final HandleBench bench = new HandleBench();
    private final ActorRef<HandleCommand> handle = bench.handle();

    @AfterEach
    void close() {
        bench.close();
    }

    private void serveInOrder(String... requests) {
        for (String request : requests) {
            HandleBench.complete(bench.executed("r1", request), request);
        }
    }

    @Test
    void servesByPriorityAndRefusesTheLowestFirst() {
        bench.route(handle, 1, 4, "r1");
        bench.call(handle, "running");
        bench.call(handle, "low", LOW);
        bench.call(handle, "displaced", LOW);
        bench.call(handle, "normal");
        bench.call(handle, "nested", CallChain.NONE.through("page"));
        bench.call(handle, "high", HIGH);

        bench.caller.expectMessageClass(Rejected.class);
        serveInOrder("running", "high", "nested", "normal", "low");
        assertThat(bench.events).containsExactly(CallEvent.REFUSED_PRIORITY);
    }

    @Test
    void prioritiesHoldBetweenHandles() {
        ActorRef<HandleCommand> other = bench.handle();
        bench.route(handle, "r1");
        bench.route(other, "r1");
        bench.call(handle, "running", LOW);
        bench.call(handle, "low", LOW);
        bench.settle(handle);
        bench.call(other, "first");
        bench.call(other, "second");
        bench.settle(other);

        serveInOrder("running", "first", "second", "low");
    }

    @Test
    void aRequestWithLittleTimeLeftGetsAFreeSlot() {
        bench.learnResponseTime(handle, Duration.ofSeconds(1));
        bench.call(handle, "running");
        bench.call(handle, "quick", Duration.ofMillis(1_500));
        bench.settle(handle);
        bench.advance(Duration.ofSeconds(1), handle);
        serveInOrder("running", "quick");

        bench.caller.expectMessage(new Completed("running"));
        bench.caller.expectMessage(new Completed("quick"));
    }

    @Test
    void aStreamCountsWithItsTimeInTheSlot() {
        bench.route(handle, 1, 2, "r1");
        bench.call(handle, "stream");
        long id = bench.executed("r1", "stream").requestId();
        handle.tell(new RequestCompleted(id, Payload.of("ref"), false, true));
        bench.caller.expectMessage(new Completed("ref"));
        bench.settle(handle);
        bench.advance(Duration.ofSeconds(5), handle);
        handle.tell(new RequestUnknown(id));
        for (int i = 0; i < 4; i++) {
            bench.call(handle, i);
        }

        assertThat(bench.caller.expectMessageClass(Rejected.class).retryAfter()).contains(Duration.ofSeconds(10));
        assertThat(bench.slotsUsed).containsExactly(Duration.ofSeconds(5));
    }

    @Test
    void aRejectionSaysHowLongTheQueueTakes() {
        bench.learnResponseTime(handle, Duration.ofSeconds(1));
        bench.route(handle, 2, 6, "r1");
        for (int i = 0; i < 9; i++) {
            bench.call(handle, i);
        }

        RequestFailure failure = new RequestFailure(bench.caller.expectMessageClass(Rejected.class));
        assertThat(failure.retryAfter().orElseThrow()).isBetween(Duration.ofSeconds(3), Duration.ofMillis(3_750));
        assertThat(failure).hasMessageContaining("; try again in 3");
    }

    @Test
    void aResponseWithStreamsIsLoadUntilTheyEnd() {
        bench.route(handle, "r1");
        bench.call(handle, "stream");
        long id = bench.executed("r1", "stream").requestId();
        handle.tell(new RequestCompleted(id, Payload.of("ref"), false, true));

        bench.caller.expectMessage(new Completed("ref"));
        assertThat(bench.load(handle).running()).isOne();
        handle.tell(new RequestUnknown(id));
        assertThat(bench.load(handle).running()).isZero();
        assertThat(bench.load(handle).get(COMPLETIONS)).isOne();
    }
}
