package io.swell.replica.pace;

import static io.swell.shared.protocol.hosts.ServingState.SERVING;
import static io.swell.shared.protocol.hosts.ServingState.STUCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.replica.pace.Visit.Verdict;
import org.junit.jupiter.api.Test;

/** An actor behind routers that stashes, and never replies, in virtual time. */
final class StashedVisitsTest {

    private static final long MILLI = 1_000_000;
    private static final int ANY = Integer.MAX_VALUE;
    private static final ReplicaState.Terms TERMS = new ReplicaState.Terms(0, 200, 60_000 * MILLI, 0);

    private final ActorPace pace = new ActorPace();
    private long now = -7_000 * MILLI;
    private ReplicaState state = new ReplicaState(pace, TERMS, now);

    private Visit deliver(boolean isStashed) {
        Visit visit = new Visit();
        state.delivered(1, now);
        state.turnBegins(visit, String.class, Visit.Until.END_OF_TURN, now);
        if (isStashed) {
            state.passedToStash(visit);
        }
        now += 1_000;
        state.turnEnds(visit, 0, now);
        return visit;
    }

    private int fillStash() {
        int messages = 0;
        for (; state.room(ANY, now) > 0; messages++) {
            deliver(true);
        }
        return messages;
    }

    private void pass(long millis) {
        now += millis * MILLI;
        state.review(now);
    }

    /** Leaves one message in the stash, which it returns. */
    private Visit workOneAtATime() {
        deliver(false);
        deliver(true);
        Visit last = deliver(true);
        pass(200);
        state.leaveStash(1, false, now);
        return last;
    }

    /** As {@link #workOneAtATime}, until the stash is empty and the actor is free. Each end of work is a message. */
    private void workOffAQueue() {
        workOneAtATime();
        pass(200);
        state.hadOwnMessage(now);
        state.leaveStash(1, false, now);
        pass(200);
        state.hadOwnMessage(now);
    }

    @Test
    void workWithoutAReplyIsOpenUntilTheActorHasAMessageOfItsOwn() {
        workOffAQueue();

        Visit visit = deliver(false);
        pass(50);
        assertThat(visit.verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
        assertThat(state.pace(ANY, 0, now).occupied()).isTrue();
        assertThat(state.room(ANY, now))
                .as("at max-replicas, since it may collect a batch")
                .isOne();

        assertThat(state.hadOwnMessage(now)).containsExactly(visit);
        assertThat(visit.verdict()).isEqualTo(Verdict.DONE);
        assertThat(state.pace(ANY, 0, now).occupied()).isFalse();
    }

    @Test
    void workThatHangsEndsAfterAWhile() {
        workOffAQueue();

        Visit visit = deliver(false);
        pass(2_000);
        assertThat(visit.verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
        pass(1_000);
        assertThat(visit.verdict()).isEqualTo(Verdict.DONE);
    }

    @Test
    void workWhoseEndIsNotSeenTakesTheUsualTimeAndHoldsNothingBack() {
        workOffAQueue();

        Visit first = deliver(false);
        pass(200);
        Visit second = deliver(false);

        assertThat(first.verdict()).isEqualTo(Verdict.DONE);
        assertThat(second.verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
        assertThat(state.room(ANY, now)).isOne();
        pass(250);
        assertThat(second.verdict()).isEqualTo(Verdict.DONE);
    }

    @Test
    void aQueueHoldsOneMessageAndShowsItsWorkAndWaits() {
        Visit waiting = workOneAtATime();
        assertThat(state.room(ANY, now)).isZero();
        assertThat(waiting.verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);

        pass(200);

        state.hadOwnMessage(now);
        assertThat(state.leaveStash(1, false, now)).containsExactly(waiting);

        assertThat(waiting.inStashNanos()).isEqualTo(400 * MILLI);
        assertThat(pace.read().seconds()).isCloseTo(0.2, within(0.001));
        assertThat(state.mayReply(now + 200 * MILLI)).as("a downscale waits").isTrue();
        pass(3_000);
        assertThat(state.mayReply(now)).isFalse();
    }

    @Test
    void oneMessageThatWaitsBehindALongJobShowsAQueue() {
        deliver(false);
        assertThat(fillStash()).isOne();

        pass(800);
        state.leaveStash(1, false, now);

        assertThat(pace.read().seconds()).isCloseTo(0.8, within(0.001));
    }

    @Test
    void anActorThatStashesUntilALaterMessageOfTheSameClassGetsIt() {
        deliver(false);
        assertThat(fillStash()).isOne();

        pass(Habits.FIRST_REPLY_NANOS / MILLI + 1);

        assertThat(fillStash()).isPositive();
    }

    @Test
    void theRestOfARunGoesBackOnceOneMessageWaitsBehindAnother() {
        deliver(false);
        state.delivered(50, now);
        assertThat(state.hasTakenTooMany(now)).isFalse();

        deliver(true);

        assertThat(state.hasTakenTooMany(now)).isTrue();
    }

    @Test
    void anActorThatCollectsABatchKeepsItsRun() {
        state.delivered(50, now);
        for (int i = 0; i < 10; i++) {
            deliver(true);
        }

        assertThat(state.hasTakenTooMany(now)).isFalse();
    }

    @Test
    void aFirstMessageThatWaitsBehindAnotherOccupiesTheActorUntilItsWorkEnds() {
        deliver(false);
        Visit waiting = deliver(true);
        pass(30_000);
        assertThat(waiting.verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
        assertThat(state.pace(ANY, 0, now).occupied()).isTrue();

        ReplicaState sibling = state;
        state = new ReplicaState(pace, TERMS, now);
        assertThat(deliver(false).verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
        assertThat(state.pace(ANY, 0, now).occupied()).isTrue();
        state.hadOwnMessage(now);
        assertThat(state.pace(ANY, 0, now).occupied()).isFalse();
        assertThat(sibling.mayReply(now)).isTrue();
    }

    @Test
    void aBatchOfOneShowsNoQueue() {
        deliver(true);
        pass(800);
        state.leaveStash(1, false, now);

        assertThat(fillStash()).isGreaterThan(1);
    }

    @Test
    void aQueueThatHangsIsStuckAfterOneMoreMessage() {
        Visit waiting = workOneAtATime();
        pass(700);

        assertThat(fillStash()).isOne();

        pass(1_100);
        assertThat(state.state(now)).isEqualTo(STUCK);
        assertThat(waiting.verdict()).isEqualTo(Verdict.SET_ASIDE);
    }

    @Test
    void routersLearnThatOnlyItsStashIsStuckUnlessATurnHangsToo() {
        workOneAtATime();
        pass(700);
        fillStash();
        assertThat(state.pace(ANY, 0, now).stuckInStash()).isFalse();

        pass(1_100);
        assertThat(state.pace(ANY, 0, now).stuckInStash()).isTrue();

        state.delivered(1, now);
        pass(2_000);
        assertThat(state.pace(ANY, 0, now).stuckInStash()).isFalse();
    }

    @Test
    void aStashThatIsEmptiedAsAWholeGetsEverMoreAndIsNoLoad() {
        for (int batch = 0; batch < 4; batch++) {
            int messages = fillStash();
            pass(100);
            state.leaveStash(messages, false, now);
        }

        assertThat(fillStash()).isGreaterThan(1_000);
        assertThat(pace.read().seconds()).isLessThan(0.001);
    }

    @Test
    void anActorThatWaitsForItsHundredthMessageGetsIt() {
        int messages = 0;
        for (int second = 0; second < 6; second++) {
            messages += fillStash();
            pass(1_100);
        }

        assertThat(messages).isGreaterThan(100);
        assertThat(state.state(now)).isEqualTo(SERVING);
    }

    @Test
    void aStashThatOthersOvertakeIsNoQueue() {
        Visit waiting = workOneAtATime();

        deliver(false);

        assertThat(waiting.verdict()).isEqualTo(Verdict.DONE);
        assertThat(state.room(ANY, now)).isGreaterThan(1_000);
    }
}
