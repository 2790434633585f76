package io.swell.replica.pace;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ServingState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An actor that handles call. */
final class ReplicaStateTest {

    private static final long MILLI = 1_000_000;
    private static final int ANY = Integer.MAX_VALUE;

    private final ActorPace pace = new ActorPace();
    private long now = -7_000 * MILLI;
    private final ReplicaState state = new ReplicaState(pace, new ReplicaState.Terms(0, 200, Long.MAX_VALUE, 0), now);

    private Visit begin() {
        Visit visit = new Visit();
        state.delivered(1, now);
        state.turnBegins(visit, String.class, Visit.Until.RESPONSE, now);
        return visit;
    }

    private void answerInTurn(int requests, long nanosOfEach) {
        for (int i = 0; i < requests; i++) {
            Visit visit = begin();
            now += nanosOfEach;
            state.ends(visit, false, 0, now);
            state.turnEnds(visit, 0, now);
        }
    }

    @Test
    void anActorThatBlocksTakesOneRequestAtATime() {
        answerInTurn(3, 200 * MILLI);
        assertThat(pace.read()).isEqualTo(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2, true, 1));

        Visit visit = begin();
        assertThat(state.room(ANY, now)).isZero();
        state.turnEnds(visit, 0, now + 200 * MILLI);

        assertThat(state.room(ANY, now + 200 * MILLI)).isOne();
    }

    @Test
    void anActorWithShortTurnsGetsEnoughToStayBusy() {
        answerInTurn(3, 4 * MILLI);

        assertThat(state.room(ANY, now)).as("its turn, and 125 ms of others").isEqualTo(32);
        assertThat(pace.read().slots()).isEqualTo(6);
    }

    @Test
    void aSlowFirstTurnIsForgottenWithTheSecond() {
        answerInTurn(1, 300 * MILLI);
        answerInTurn(1, 10_000);

        assertThat(state.room(ANY, now)).isGreaterThan(1_000);
        assertThat(pace.read().slots()).isZero();
    }

    @Test
    void aQuickActorIsFullOnlyWhileOneTurnTakesLong() {
        answerInTurn(100, 10_000);
        Visit slow = begin();

        assertThat(state.room(ANY, now + 10 * MILLI)).isGreaterThan(1_000);
        assertThat(state.room(ANY, now + 300 * MILLI)).isZero();
        state.turnEnds(slow, 0, now + 500 * MILLI);
        assertThat(state.room(ANY, now + 500 * MILLI)).isPositive();
    }

    @Test
    void anActorThatRepliesFirstIsFullWhileItWorks() {
        Visit visit = begin();
        state.ends(visit, false, 0, now);
        assertThat(state.room(ANY, now + 200 * MILLI)).isZero();
        state.turnEnds(visit, 0, now + 200 * MILLI);

        assertThat(state.takeSecondsAfterReplies()).isEqualTo(0.2);
        assertThat(pace.read()).isEqualTo(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2, true, 1));
        now += 200 * MILLI;
        state.ends(begin(), false, 0, now);
        assertThat(state.room(ANY, now)).isZero();
    }

    @Test
    void anActorWhoseRepliesWaitIsFullButNeverStuck() {
        answerInTurn(100, 10_000);
        state.delivered(1, now);
        state.hold(now);
        now += 600_000 * MILLI;

        assertThat(state.state(now)).isEqualTo(ServingState.FULL);
        assertThat(state.room(ANY, now)).isZero();
        assertThat(state.hangingNanos(now)).isZero();

        state.release(now);
        assertThat(state.state(now)).isEqualTo(ServingState.SERVING);
    }

    @Test
    void anActorThatHangsAfterItsReplyIsStuck() {
        answerInTurn(3, 200 * MILLI);
        state.ends(begin(), false, 0, now);
        now += 2_000 * MILLI;

        assertThat(state.state(now)).isEqualTo(ServingState.STUCK);
        assertThat(state.room(ANY, now)).isZero();
    }

    @Test
    void anActorIsStuckOnlyOnceItsThreadHasStoppedComputing() {
        answerInTurn(3, 200 * MILLI);
        begin();
        now += 40_000 * MILLI;
        state.computes(now);

        assertThat(state.state(now + 1_500 * MILLI)).isEqualTo(ServingState.FULL);
        assertThat(state.sickness(now + 1_500 * MILLI)).isEmpty();
        assertThat(state.state(now + 1_600 * MILLI)).isEqualTo(ServingState.STUCK);
    }

    @Test
    void aForgottenCallGivesUpItsSlotOnceItIsOverdue() {
        answerInTurn(30, 20 * MILLI);
        Visit forgotten = begin();
        state.turnEnds(forgotten, 0, now);
        assertThat(state.room(ANY, now)).isPositive();

        assertThat(state.review(now + 5_000 * MILLI)).containsExactly(forgotten);
        assertThat(forgotten.verdict()).isEqualTo(Visit.Verdict.SET_ASIDE);
    }

    @Test
    void aStreamKeepsItsSlotButTakesNoLane() {
        answerInTurn(3, 200 * MILLI);

        assertThat(state.pace(ANY, 2, now).lanes()).isEqualTo(3);
    }

    @Test
    void anActorThatWritesFullBatchesInItsTurnGetsNoLimit() {
        List<Visit> batch = new ArrayList<>();
        for (int i = 1; i <= 200; i++) {
            Visit visit = begin();
            batch.add(visit);
            now += i % 20 == 0 ? 100 * MILLI : 10_000;
            if (i % 20 == 0) {
                batch.forEach(each -> state.ends(each, false, 0, now));
                batch.clear();
            }
            state.turnEnds(visit, 0, now);
        }

        assertThat(pace.read().slots()).as("only the ceiling of named replies").isEqualTo(200);
        assertThat(state.room(ANY, now)).as("about one batch").isBetween(12, 40);
    }
}
