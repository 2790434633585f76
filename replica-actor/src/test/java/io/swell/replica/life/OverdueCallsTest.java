package io.swell.replica.life;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.swell.replica.RequestContext;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.CallGraph;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.processors.WaitGauge;
import io.swell.replica.serving.AbandonedRequests;
import io.swell.replica.serving.RunningRequests;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A replica with four slots, which has answered twenty requests in 10 ms each. Callers wait for a minute. */
final class OverdueCallsTest {

    private static final int SLOTS = 4;
    private static final int UPPER_LIMIT = 10;

    private enum Code {
        HANDLER,
        ACTOR
    }

    private static final class Replica {
        final ActorRef<HandleCommand> handle = TestInbox.<HandleCommand>create().getRef();
        final RequestGauge gauge = TestSystems.gauge();
        final List<ActiveRequest> setAside = new ArrayList<>();
        final List<RequestContext> endedAsks = new ArrayList<>();
        final RunningRequests requests;

        long now = -5_000_000_000L;
        long lastId;
        boolean isDraining;

        Replica(Code code, int limit) {
            var abandoned =
                    new AbandonedRequests(limit, Duration.ZERO, () -> now, (delay, task) -> task, gauge, why -> {});
            requests = new RunningRequests(
                    limit, gauge, abandoned, setAside::add, code == Code.ACTOR ? endedAsks::add : null);
            answer(20, 10);
        }

        static Replica auto(Code code) {
            Replica replica = new Replica(code, UPPER_LIMIT);
            replica.gauge.setMeasuredSlots(SLOTS);
            return replica;
        }

        ActiveRequest begin() {
            assertThat(requests.freeSlots()).isPositive();
            var execute = new Execute(
                    ++lastId, Payload.of("x"), Duration.ofMinutes(1), handle, 0, 0, CallContext.NONE, CallChain.NONE);
            var request = new ActiveRequest(
                    execute, TestSystems.replica("a"), new CallGraph(), () -> now, ++now, new WaitGauge());
            requests.begin(request);
            return request;
        }

        List<ActiveRequest> lose(int count) {
            return Stream.generate(this::begin).limit(count).toList();
        }

        void answer(int count, long millis) {
            for (int i = 0; i < count; i++) {
                ActiveRequest request = begin();
                pass(millis);
                requests.end(request);
                requests.succeeded(request.begunNanos(), now);
            }
        }

        void pass(long millis) {
            now += millis * 1_000_000;
            requests.freeLostCalls(isDraining, now);
        }
    }

    private final Replica auto = Replica.auto(Code.HANDLER);

    @Test
    void overtakenRequestsGiveUpTheirSlotsOnceThoseRunShort() {
        auto.lose(1);
        auto.answer(1, 10);
        auto.pass(5_000);
        assertThat(auto.setAside).isEmpty();

        auto.lose(2);
        auto.answer(30, 10);
        assertThat(auto.setAside).hasSize(3);
        assertThat(auto.requests.freeSlots()).isEqualTo(SLOTS);
        assertThat(auto.gauge.ongoing()).isZero();
        assertThat(auto.gauge.atRisk()).isEqualTo(3);

        auto.setAside.forEach(auto.requests::end);
        assertThat(auto.requests.freeSlots()).isEqualTo(SLOTS);
        assertThat(auto.gauge.atRisk()).isZero();
    }

    @Test
    void aRequestThatAnActorStillHasInItsTurnKeepsItsSlot() {
        Replica serial = Replica.auto(Code.ACTOR);
        serial.gauge.setMeasuredSlots(1);

        serial.begin().setAwaitsActor(true);
        serial.pass(120_000);

        assertThat(serial.setAside).isEmpty();
        assertThat(serial.endedAsks).isEmpty();
    }

    @Test
    void aStalledDependencyGetsOnlyOneMoreRequest() {
        auto.lose(SLOTS);
        auto.pass(1_000);
        auto.lose(1);
        auto.pass(120_000);

        assertThat(auto.setAside).hasSize(1);
        assertThat(auto.requests.freeSlots()).isZero();
    }

    @Test
    void recoversFromTheLossOfAllRequests() {
        List<ActiveRequest> lost = auto.lose(SLOTS);
        auto.pass(300);
        auto.answer(2, 10);

        assertThat(auto.setAside).isEqualTo(lost);
    }

    @Test
    void requestsMayTakeAsLongAsOthersLatelyDid() {
        auto.answer(1, 10_000);
        auto.lose(3);
        auto.answer(1, 10);
        auto.pass(20_000);
        assertThat(auto.setAside).isEmpty();

        auto.pass(10_000);
        assertThat(auto.setAside).hasSize(3);
    }

    @Test
    void requestsThatComputeKeepTheirSlots() {
        auto.gauge.reportNodeLoad(() -> 100, 0.9);
        auto.lose(3);
        auto.answer(100, 10);

        assertThat(auto.setAside).isEmpty();
    }

    @Test
    void aFewSuccessesDoNotSetManyRequestsAside() {
        for (int i = 0; i < 2; i++) {
            auto.lose(3);
            auto.answer(1, 10);
            auto.pass(1_000);
        }

        assertThat(auto.setAside).hasSize(SLOTS);
    }

    @Test
    void theUpperLimitCountsWhatAHandlerHasSetAsideButNotWhatAnActorHas() {
        Replica actor = Replica.auto(Code.ACTOR);
        for (Replica each : List.of(auto, actor, auto, actor, auto, actor)) {
            each.lose(3);
            each.answer(30, 10);
        }

        assertThat(auto.requests.freeSlots()).isEqualTo(UPPER_LIMIT - 9);
        assertThat(actor.requests.freeSlots()).isEqualTo(SLOTS);
    }

    @Test
    void aHandlerNeverExceedsAFixedLimit() {
        Replica fixed = new Replica(Code.HANDLER, SLOTS);
        fixed.lose(3);
        fixed.answer(1, 10);
        fixed.pass(120_000);

        assertThat(fixed.setAside).isEmpty();
    }

    @Test
    void anActorKeepsAFixedLimitUntilTheTimeout() {
        Replica fixed = new Replica(Code.ACTOR, SLOTS);
        List<ActiveRequest> lost = fixed.lose(3);
        fixed.answer(1, 10);
        fixed.pass(59_000);
        assertThat(fixed.setAside).isEmpty();

        fixed.pass(1_000);
        assertThat(fixed.endedAsks).isEqualTo(lost);
    }

    @Test
    void anActorThatAnswersNothingKeepsItsRequestUntilItDrains() {
        Replica actor = Replica.auto(Code.ACTOR);
        List<ActiveRequest> lost = actor.lose(1);
        actor.pass(61_000);
        assertThat(actor.endedAsks).isEmpty();

        actor.isDraining = true;
        actor.pass(100);
        assertThat(actor.endedAsks).isEqualTo(lost);
    }
}
