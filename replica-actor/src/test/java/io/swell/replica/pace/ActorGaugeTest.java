package io.swell.replica.pace;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.hosts.ActorUse;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ActorGaugeTest {

    private static final long MILLI = 1_000_000;

    private final ActorPace pace = new ActorPace();
    private final ActorGauge gauge = new ActorGauge(pace);
    private long now = -7_000 * MILLI;

    private ActorGauge.Visit begin() {
        ActorGauge.Visit visit = gauge.deliver(now);
        visit.turnBegins(now);
        return visit;
    }

    private void answerInTurn(int requests, long nanosOfEach) {
        for (int i = 0; i < requests; i++) {
            ActorGauge.Visit visit = begin();
            now += nanosOfEach;
            visit.ends(true, 0, now);
            visit.turnEnds(0, now);
        }
    }

    @Test
    void anActorThatBlocksTakesOneRequestAndSaysWhenItHasRoom() {
        AtomicInteger wakeUps = new AtomicInteger();
        gauge.whenRoom(wakeUps::incrementAndGet);
        answerInTurn(3, 200 * MILLI);
        assertThat(pace.read()).isEqualTo(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2));

        ActorGauge.Visit visit = begin();
        assertThat(gauge.room(now)).isZero();
        visit.turnEnds(0, now + 200 * MILLI);

        assertThat(wakeUps).hasValue(1);
        assertThat(gauge.room(now + 200 * MILLI)).isOne();
    }

    @Test
    void anActorWithShortTurnsGetsEnoughToStayBusy() {
        answerInTurn(3, 4 * MILLI);

        assertThat(gauge.room(now)).isEqualTo(6);
        assertThat(pace.read().slots()).isEqualTo(6);
        assertThat(gauge.takesFarFewerThan(200)).isTrue();
    }

    @Test
    void aSlowFirstTurnIsForgottenWithTheSecond() {
        answerInTurn(1, 300 * MILLI);
        answerInTurn(1, 10_000);

        assertThat(gauge.room(now)).isGreaterThan(1_000);
        assertThat(pace.read().slots()).isZero();
    }

    @Test
    void aQuickActorIsFullOnlyWhileOneTurnTakesLong() {
        answerInTurn(100, 10_000);
        ActorGauge.Visit slow = begin();

        assertThat(gauge.room(now + 10 * MILLI)).isGreaterThan(1_000);
        assertThat(gauge.room(now + 30 * MILLI)).isZero();
        slow.turnEnds(0, now + 500 * MILLI);
        assertThat(gauge.room(now + 500 * MILLI)).isPositive();
    }

    @Test
    void theTimeBeforeItsTurnIsARequestsWait() {
        ActorGauge.Visit visit = gauge.deliver(now);
        visit.turnBegins(now + 700 * MILLI);

        assertThat(visit.ends(true, 0, now + 900 * MILLI)).isEqualTo(700 * MILLI);
    }

    @Test
    void anActorThatRepliesFirstIsFullWhileItWorks() {
        ActorGauge.Visit visit = begin();
        visit.ends(true, 0, now);
        assertThat(gauge.room(now + 200 * MILLI)).isZero();
        visit.turnEnds(0, now + 200 * MILLI);

        assertThat(gauge.takeSecondsAfterReplies()).isEqualTo(0.2);
        assertThat(pace.read()).isEqualTo(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2));
        now += 200 * MILLI;
        begin().ends(true, 0, now);
        assertThat(gauge.room(now)).as("it is known to go on").isZero();
    }

    @Test
    void theNextRequestMayArriveBetweenAReplyAndTheEndOfItsTurn() {
        answerInTurn(3, 200 * MILLI);
        begin().ends(true, 0, now + 200 * MILLI);

        assertThat(gauge.room(now + 201 * MILLI)).isOne();
    }

    @Test
    void anActorThatHangsAfterItsReplyGetsOneRequestThatShowsIt() {
        answerInTurn(3, 200 * MILLI);
        begin().ends(true, 0, now);
        now += 2_000 * MILLI;

        assertThat(gauge.room(now)).isOne();
        gauge.deliver(now);
        assertThat(gauge.room(now)).isZero();
    }

    @Test
    void anActorThatWritesFullBatchesInItsTurnGetsNoLimit() {
        for (int i = 1; i <= 200; i++) {
            ActorGauge.Visit visit = begin();
            now += i % 20 == 0 ? 100 * MILLI : 10_000;
            if (i % 20 == 0) {
                visit.ends(true, 0, now);
            }
            visit.turnEnds(0, now);
        }

        assertThat(pace.read().slots()).isZero();
        assertThat(gauge.room(now)).as("about one batch").isBetween(12, 25);
        assertThat(gauge.takesFarFewerThan(200)).isFalse();
    }
}
