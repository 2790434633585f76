package io.swell.handle.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import io.swell.shared.protocol.ReplicaCommand.DeclineSlot;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two handles of one process, and a replica that other processes use as well. */
class SlotOffersTest {

    private static final Duration MOMENT = Duration.ofMillis(3);

    private final HandleBench bench = new HandleBench();
    private final ActorRef<HandleCommand> a = bench.handle();
    private final ActorRef<HandleCommand> b = bench.handle();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void sendsHowLongTheRequestAndTheNextOneOfItsProcessHaveWaited() {
        bench.call(a, "a1");
        bench.settle(a);
        bench.advance(MOMENT, a);
        bench.call(a, "a2");
        bench.settle(a);
        bench.advance(MOMENT, a);

        bench.route(a, 5, -1, "r1");

        Execute first = bench.executed("r1", "a1");
        assertThat(first.waitedMicros()).isEqualTo(6_001);
        assertThat(first.nextWaitedMicros()).isEqualTo(3_001);
        Execute second = bench.executed("r1", "a2");
        assertThat(second.waitedMicros()).isEqualTo(3_001);
        assertThat(second.nextWaitedMicros()).isZero();
    }

    @Test
    void afterARefusalSendsOneRequestForEachSlotOffer() {
        routeBoth(5);
        bench.call(a, "a1");
        refuse(bench.executed("r1", "a1"));
        bench.call(a, "a2");
        bench.call(b, "b1");
        bench.settle(a);
        bench.settle(b);
        bench.replica("r1").expectNoMessage(Duration.ZERO);

        a.tell(new SlotOffered(HandleBench.id("r1"), true));
        Execute a1 = bench.executed("r1", "a1");
        assertThat(a1.nextWaitedMicros()).isPositive();
        bench.settle(a);
        bench.settle(b);
        bench.replica("r1").expectNoMessage(Duration.ZERO);

        // The handle that is first in the waiting line of the process uses the slot.
        a.tell(new SlotOffered(HandleBench.id("r1"), true));
        bench.executed("r1", "b1");
        a.tell(new RequestCompleted(a1.requestId(), Payload.of("done"), true, false));
        bench.settle(a);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
        a.tell(new SlotOffered(HandleBench.id("r1"), false));
        bench.executed("r1", "a2");
    }

    @Test
    void sendsAllRequestsOnceNoOtherProcessWaits() {
        routeBoth(5);
        bench.call(a, "a1");
        refuse(bench.executed("r1", "a1"));
        bench.call(a, "a2");
        bench.call(a, "a3");
        a.tell(new SlotOffered(HandleBench.id("r1"), false));
        bench.executed("r1", "a1");
        bench.executed("r1", "a2");
        bench.executed("r1", "a3");
    }

    @Test
    void returnsAnUnneededSlotAndThenSendsAsUsual() {
        routeBoth(5);
        bench.call(a, "a1", Duration.ofMillis(10));
        refuse(bench.executed("r1", "a1"));
        bench.settle(a);
        bench.advance(Duration.ofMillis(10), a);

        a.tell(new SlotOffered(HandleBench.id("r1"), true));

        bench.replica("r1").expectMessage(new DeclineSlot(a));
        bench.call(b, "b1");
        bench.executed("r1", "b1");
    }

    @Test
    void sendsAgainAfterTheLongestBackOffSinceAnOfferMayBeLost() {
        routeBoth(5);
        bench.call(a, "a1");
        refuse(bench.executed("r1", "a1"));
        bench.settle(a);
        bench.advance(HandleBench.BACKOFF.multipliedBy(4), a);
        bench.executed("r1", "a1");
    }

    @Test
    void aHigherPriorityIsSentWithoutAnOfferButOnlyOnce() {
        routeBoth(5);
        bench.call(a, "normal");
        refuse(bench.executed("r1", "normal"));

        bench.call(a, "high", CallChain.NONE.withPriority(1));
        refuse(bench.executed("r1", "high"));
        bench.replica("r1").expectNoMessage(Duration.ZERO);

        a.tell(new SlotOffered(HandleBench.id("r1"), true));
        bench.executed("r1", "high");
    }

    private void routeBoth(int maxOngoing) {
        bench.route(a, maxOngoing, -1, "r1");
        bench.route(b, maxOngoing, -1, "r1");
    }

    /** Refuses the request and waits until its handle has processed the refusal. */
    private void refuse(Execute execute) {
        execute.replyTo().tell(new RequestRefused(execute.requestId(), HandleBench.id("r1"), false, true));
        bench.settle(a);
    }
}
