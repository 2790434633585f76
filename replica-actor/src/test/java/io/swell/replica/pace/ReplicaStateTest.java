package io.swell.replica.pace;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ServingState;
import org.junit.jupiter.api.Test;

/** An actor that handles call, with measured slots. */
final class ReplicaStateTest {

    private static final long MILLI = 1_000_000;
    private static final int ANY = Integer.MAX_VALUE;

    private final ActorPace pace = new ActorPace();
    private long now = -7_000 * MILLI;
    private final ReplicaState state = new ReplicaState(
            pace, new ReplicaState.Terms(ReplicaState.Limit.MEASURED_SLOTS, 200, Long.MAX_VALUE, 0), now);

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
        assertThat(pace.read()).isEqualTo(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2).withLanes(1));

        Visit visit = begin();
        assertThat(state.room(ANY, now)).isZero();
        state.turnEnds(visit, 0, now + 200 * MILLI);

        assertThat(state.room(ANY, now + 200 * MILLI)).isOne();
    }

    @Test
    void anActorWithShortTurnsGetsEnoughToStayBusy() {
        answerInTurn(3, 4 * MILLI);

        assertThat(state.room(ANY, now)).isEqualTo(6);
        assertThat(pace.read().slots()).isEqualTo(6);
        assertThat(state.takesFarFewerThan(200)).isTrue();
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
        assertThat(state.room(ANY, now + 30 * MILLI)).isZero();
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
        assertThat(pace.read()).isEqualTo(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2).withLanes(1));
        now += 200 * MILLI;
        state.ends(begin(), false, 0, now);
        assertThat(state.room(ANY, now)).as("it is known to go on").isZero();
    }

    @Test
    void theNextRequestMayArriveBetweenAReplyAndTheEndOfItsTurn() {
        answerInTurn(3, 200 * MILLI);
        state.ends(begin(), false, 0, now + 200 * MILLI);

        assertThat(state.room(ANY, now + 201 * MILLI)).isOne();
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
    void callsThatOvertakeAnOpenOneShowThatItTakesSeveral() {
        for (int i = 0; i < 10; i++) {
            Visit visit = begin();
            state.turnEnds(visit, 0, now);
            now += 20 * MILLI;
            if (i != 5) {
                state.ends(visit, false, 0, now);
            }
        }

        assertThat(pace.read().kind()).isNotEqualTo(ActorUse.Kind.ONE_SO_FAR);
    }

    @Test
    void anActorThatWritesFullBatchesInItsTurnGetsNoLimit() {
        for (int i = 1; i <= 200; i++) {
            Visit visit = begin();
            now += i % 20 == 0 ? 100 * MILLI : 10_000;
            if (i % 20 == 0) {
                state.ends(visit, false, 0, now);
            }
            state.turnEnds(visit, 0, now);
        }

        assertThat(pace.read().slots()).isZero();
        assertThat(state.room(ANY, now)).as("about one batch").isBetween(12, 25);
        assertThat(state.takesFarFewerThan(200)).isFalse();
    }
}
