package io.swell.replica.serving;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.CallGraph;
import io.swell.replica.context.CallingThread;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.life.ReplicaActor;
import io.swell.replica.processors.WaitGauge;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A replica with two slots whose requests may go on for a minute after their callers have given up. */
final class AbandonedRequestsTest {

    private record Timer(long atNanos, Runnable task) {}

    private static final Duration CALLERS_WAIT = Duration.ofSeconds(30);

    private final List<Timer> timers = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private long now = Long.MAX_VALUE - Duration.ofSeconds(40).toNanos(); // the clock overflows during the tests
    private final RequestGauge gauge = TestSystems.gauge();
    private final CallingThread thread = gauge.thread();
    private final AbandonedRequests requests = watch(Duration.ofMinutes(1));

    private AbandonedRequests watch(Duration limit) {
        return new AbandonedRequests(2, limit, () -> now, this::schedule, gauge, told::add);
    }

    private Runnable schedule(Duration delay, Runnable task) {
        Timer timer = new Timer(now + delay.toNanos(), task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    private void pass(Duration time) {
        long end = now + time.toNanos();
        while (!timers.isEmpty() && timers.get(0).atNanos() - end <= 0) {
            assertThat(timers).hasSize(1);
            Timer next = timers.remove(0);
            now = next.atNanos();
            next.task().run();
        }
        now = end;
    }

    private ActiveRequest begin() {
        return begin(CALLERS_WAIT);
    }

    private ActiveRequest begin(Duration callerWaits) {
        TestInbox<HandleCommand> handle = TestInbox.create();
        ActiveRequest request = new ActiveRequest(
                new Execute(1, Payload.of("x"), callerWaits, handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE),
                TestSystems.replica("a"),
                new CallGraph(),
                () -> now,
                now,
                new WaitGauge());
        requests.begun(request);
        return request;
    }

    @Test
    void aReplicaWithOnlyAbandonedRequestsNeedsReplacingSoon() {
        begin();
        pass(Duration.ofSeconds(1));
        begin();
        pass(CALLERS_WAIT.plusMillis(5_999));
        assertThat(told).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(told)
                .containsExactly(
                        "2 of 2 slots are taken by requests whose callers have given up, the longest for 7000 ms");
    }

    @Test
    void measuredSlotsCountInsteadOfTheirUpperLimit() {
        gauge.setMeasuredSlots(1);
        begin();
        pass(CALLERS_WAIT.plusSeconds(6));
        assertThat(told).singleElement().asString().startsWith("1 of 1 slots");
    }

    @Test
    void noticesThatMeasuredSlotsFallToTheHangingRequests() {
        gauge.setMeasuredSlots(2);
        begin();
        pass(CALLERS_WAIT.plusSeconds(10));
        assertThat(told).isEmpty();
        gauge.setMeasuredSlots(1);
        pass(Duration.ofSeconds(1));
        assertThat(told).hasSize(1);
    }

    @Test
    void aRequestThatWasSetAsideMayRunForTheWholeTimeout() {
        gauge.setMeasuredSlots(1);
        begin().setHasSlot(false);
        pass(CALLERS_WAIT.plusMillis(59_999));
        assertThat(told).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(told).singleElement().asString().startsWith("it still has 1 of the requests");
    }

    @Test
    void aSingleAbandonedRequestMayRunForTheWholeTimeout() {
        begin();
        ActiveRequest other = begin();
        requests.ended(other);
        pass(CALLERS_WAIT.plusMillis(59_999));
        assertThat(told).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(told)
                .containsExactly(
                        "1 of 2 slots are taken by requests whose callers have given up, the longest for 60000 ms");
        assertThat(requests.areTheOnlyRequests()).isTrue();
        begin();
        assertThat(requests.areTheOnlyRequests()).isFalse();
    }

    // Further requests wait in the replica's mailbox.
    @Test
    void aRequestThatBlocksTheThreadTakesAllSlots() {
        thread.enters();
        begin();

        pass(CALLERS_WAIT.plusSeconds(6));

        assertThat(told).containsExactly("its thread is blocked by a request whose caller has given up, for 6000 ms");
    }

    @Test
    void cancelledRequestsMayRunForTheWholeLimitWhileTheirTimeoutsAreNotOver() {
        ActiveRequest one = begin(Duration.ofHours(1));
        ActiveRequest other = begin(Duration.ofHours(1));
        pass(Duration.ofSeconds(2));
        one.abandon();
        requests.abandoned(one);
        other.abandon();
        requests.abandoned(other);
        pass(Duration.ofMillis(59_999));
        assertThat(told).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(told).hasSize(1);
        assertThat(requests.areTheOnlyRequests()).isTrue();
    }

    @Test
    void attemptsThatLostHangNoSoonerThanWithoutHedging() {
        begin(Duration.ofHours(1)).supersede();
        begin(Duration.ofHours(1)).supersede();
        pass(Duration.ofHours(1).plusMillis(5_999));
        assertThat(told).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(told).hasSize(1);
    }

    @Test
    void reportsTheRecoveryAsSoonAsAnAbandonedRequestEnds() {
        ActiveRequest one = begin();
        begin();
        pass(CALLERS_WAIT.plusSeconds(6));
        assertThat(told).hasSize(1);
        requests.ended(one);
        assertThat(told).hasSize(2).last().isEqualTo("");
        begin();
        pass(Duration.ofMinutes(2));
        assertThat(told).hasSize(3);
    }

    @Test
    void requestsAnsweredInTimeAreForgotten() {
        for (int i = 0; i < 100; i++) {
            requests.ended(begin());
        }
        pass(Duration.ofHours(1));
        assertThat(told).isEmpty();
        assertThat(timers).isEmpty();
    }

    @Test
    void noticesAnAbandonedRequestEvenIfItsCallerWaitedForAYear() {
        begin(Duration.ofDays(365));
        pass(Duration.ofDays(365).plusMillis(59_999));
        assertThat(told).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(told).hasSize(1);
    }

    // Akka's scheduler refuses timers above 2^31 ticks, 248 days.
    @Test
    void aReplicaAcceptsARequestWhoseCallerWaitsForAYear() {
        ActorTestKit kit = ActorTestKit.create(TestSystems.USER_CODE.withFallback(ConfigFactory.load()));
        try {
            TestProbe<HandleCommand> handle = kit.createTestProbe();
            TestProbe<HostCommand> host = kit.createTestProbe();
            ActorRef<ReplicaCommand> replica = kit.spawn(
                    ReplicaActor.create(
                            TestSystems.replica("a"),
                            Messages.replicaSpec("v1", "", "", 1, TestSystems.GRACE, 60_000),
                            TestSystems.factories(
                                    context -> (request, requestContext) -> CompletableFuture.completedFuture("done")),
                            host.getRef(),
                            TestSystems.gauge(),
                            new FailedStarts()),
                    ReplicaActor.props(TestSystems.DISPATCHER));
            host.expectMessageClass(ReplicaNews.Started.class);

            replica.tell(new Execute(
                    1, Payload.of("x"), Duration.ofDays(365), handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));

            handle.expectMessageClass(RequestCompleted.class);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void withoutATimeoutAbandonedRequestsMayRunForever() {
        AbandonedRequests unlimited = watch(Duration.ZERO);
        unlimited.begun(begin());
        timers.clear();
        pass(Duration.ofDays(1));
        assertThat(told).isEmpty();
    }
}
