package io.swell.replica.pace;

import static io.swell.shared.protocol.hosts.ServingState.FULL;
import static io.swell.shared.protocol.hosts.ServingState.SERVING;
import static io.swell.shared.protocol.hosts.ServingState.STUCK;
import static io.swell.shared.protocol.hosts.ServingState.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.replica.pace.Visit.Until;
import io.swell.replica.pace.Visit.Verdict;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.runs.ReplicaPace.Work;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The state of an actor behind routers, in virtual time. */
final class WindowTest {

    private static final long MILLI = 1_000_000;
    private static final int ANY = Integer.MAX_VALUE;

    private final ActorPace pace = new ActorPace();
    private final SplittableRandom random = new SplittableRandom(1);
    private long now = -7_000 * MILLI;
    private ReplicaState state = replica(0);

    private ReplicaState replica(int cap) {
        return new ReplicaState(pace, new ReplicaState.Terms(cap, 200, 60_000 * MILLI, 0), now);
    }

    private Visit begin(Until until) {
        Visit visit = new Visit();
        state.delivered(1, now);
        state.turnBegins(visit, String.class, until, now);
        return visit;
    }

    private void work(int messages, long millis) {
        for (int i = 0; i < messages; i++) {
            Visit visit = begin(Until.END_OF_TURN);
            now += millis * MILLI + 1_000;
            state.turnEnds(visit, 0, now);
        }
    }

    private Visit leaveOpen(Until until) {
        Visit visit = begin(until);
        now += 1_000;
        state.turnEnds(visit, 0, now);
        return visit;
    }

    private void replyLater(int messages, long millis) {
        for (int i = 0; i < messages; i++) {
            Visit visit = leaveOpen(Until.FOUND_REPLY);
            pass(millis);
            state.ends(visit, false, 0, now);
        }
    }

    private void pass(long millis) {
        now += millis * MILLI;
        state.review(now);
    }

    @Test
    void takesAnEighthOfASecondOfWork() {
        work(10, 24);

        assertThat(state.room(ANY, now)).isEqualTo(6);
        assertThat(state.pace(ANY, 0, now).lanes()).isOne();
    }

    @Test
    void anOverdueTurnMakesItFullAndThenStuckAndIsNoLoad() {
        work(100, 10);
        Visit hung = begin(Until.END_OF_TURN);

        assertThat(state.state(now + 200 * MILLI)).isEqualTo(SERVING);
        assertThat(state.state(now + 300 * MILLI)).isEqualTo(FULL);
        assertThat(state.state(now + 1_300 * MILLI)).isEqualTo(STUCK);

        pass(100_000);
        state.turnEnds(hung, 0, now);
        assertThat(state.state(now)).isEqualTo(SERVING);
        assertThat(pace.read().seconds()).isLessThan(0.03);
    }

    @Test
    void longJobsAreNotStuck() {
        for (int i = 0; i < 3; i++) {
            Visit job = begin(Until.END_OF_TURN);
            pass(100_000);
            assertThat(state.state(now)).isEqualTo(SERVING);
            state.turnEnds(job, 0, now);
        }
    }

    @Test
    void collapsedTurnsAreSuspectAndTeachNothing() {
        work(100, 50);

        work(1_000, 0);

        assertThat(state.state(now)).isEqualTo(SUSPECT);
        assertThat(pace.read().seconds()).isGreaterThan(0.04);
    }

    @Test
    void workThatHasBecomeQuickEverywhereIsLearned() {
        work(100, 50);
        work(10, 0);
        pass(6_000);

        work(1_000, 0);

        assertThat(state.state(now)).isEqualTo(SERVING);
        assertThat(state.pace(ANY, 0, now).turnNanos()).isLessThan(MILLI);
    }

    @Test
    void aCacheThatAnswersNineOfTenIsNotSuspect() {
        for (int i = 0; i < 5_000; i++) {
            work(1, random.nextInt(10) == 0 ? 100 : 0);
            assertThat(state.state(now)).isEqualTo(SERVING);
        }
    }

    @Test
    void aCacheThatWasColdIsClearedByItsSiblingsHits() {
        work(20, 50);
        work(15, 0);
        ReplicaState first = state;
        assertThat(first.state(now)).isEqualTo(SUSPECT);

        state = replica(0);
        for (int i = 0; i < 20; i++) {
            work(1, 50);
            work(4, 0);
        }

        assertThat(first.state(now)).isEqualTo(SERVING);
    }

    @Test
    void anActorThatOnlyThrowsTakesNoMoreThanASoundOne() {
        work(100, 50);
        int failed = 0;
        for (int review = 0; review < 50; review++) {
            for (; state.room(ANY, now) > 0 && failed < 1_000; failed++) {
                Visit visit = begin(Until.END_OF_TURN);
                state.throwsAt(visit, 0, now);
                state.turnEnds(visit, 0, now);
            }
            assertThat(state.sickness(now)).as("from the first streak on").isPresent();
            pass(100);
        }

        assertThat(state.state(now)).isEqualTo(SUSPECT);
        assertThat(failed).as("in 5 s, less the rest while a substitute starts").isBetween(90, 100);
    }

    @Test
    void anActorThatRejectsInvalidWorkIsNotSickAndNeedsNoRest() {
        work(100, 50);

        for (int i = 0; i < 300; i++) {
            assertThat(state.room(ANY, now)).isPositive();
            Visit invalid = begin(Until.FOUND_REPLY);
            state.ends(invalid, true, 0, now);
            state.turnEnds(invalid, 0, now);
            pass(10);
            assertThat(state.sickness(now)).isEmpty();
        }

        assertThat(state.pace(ANY, 0, now).state())
                .as("for routers, which limit its share")
                .isEqualTo(SUSPECT);
        work(1, 50);
        assertThat(state.pace(ANY, 0, now).state()).isEqualTo(SERVING);
    }

    @Test
    void anActorThatAnswersFromItsCacheIsNotSickWhileItsLoadsHang() {
        replyLater(100, 20);

        for (int i = 0; i < 200; i++) {
            leaveOpen(Until.FOUND_REPLY);
            pass(200);
            assertThat(state.sickness(now)).isEmpty();
            Visit cached = begin(Until.FOUND_REPLY);
            state.ends(cached, false, 0, now);
            state.turnEnds(cached, 0, now);
        }
    }

    /** The child's marker and the reply can arrive together, on two threads. */
    @Test
    void theWaitForAChildCountsOnceIfAMessageEndsTwice() {
        Visit visit = begin(Until.FOUND_REPLY);
        state.passedToChild(visit, true, now);
        state.turnEnds(visit, 0, now);
        state.childBegins(visit, now + 900 * MILLI);

        assertThat(state.ends(visit, false, 0, now + 1_000 * MILLI)).isEqualTo(900 * MILLI);
        assertThat(state.ends(visit, false, 0, now + 1_000 * MILLI)).isZero();
    }

    private Work work() {
        return state.pace(ANY, 0, now).work();
    }

    @Test
    void aQuickTurnWithoutAReplyMayHideWorkAndALongOneDoesNot() {
        work(1, 0);
        assertThat(work()).isEqualTo(Work.UNSEEN);

        work(3, 100);
        assertThat(work()).isEqualTo(Work.SEEN);
    }

    @Test
    void aMissingReplyHidesWorkUntilItComesAfterAll() {
        replyLater(1, 100);
        assertThat(work()).isEqualTo(Work.SEEN);

        Visit late = leaveOpen(Until.FOUND_REPLY);
        pass(1_000);
        assertThat(work()).isEqualTo(Work.UNSEEN);

        state.ends(late, false, 0, now);
        assertThat(work()).isEqualTo(Work.SEEN);
    }

    @Test
    void anActorThatRepliesFromFuturesGetsAPoolForABurst() {
        IntStream.range(0, 15).forEach(_ -> leaveOpen(Until.FOUND_REPLY));
        assertThat(work()).isEqualTo(Work.SEEN);

        leaveOpen(Until.FOUND_REPLY);
        assertThat(work()).isEqualTo(Work.UNSEEN);
    }

    @Test
    void childrenWithoutRepliesStillTakeOneMessageEach() {
        childWorks(passToChild(Until.END_OF_TURN), 200);
        passToChild(Until.END_OF_TURN);
        passToChild(Until.END_OF_TURN);

        assertThat(work()).isEqualTo(Work.GUESSED);
        assertThat(state.room(ANY, now)).as("the one that may wait for 125 ms").isOne();
    }

    @Test
    void actorsThatBeginToThrowTogetherAreSuspectAtTheirSecondMessage() {
        List<ReplicaState> actors = Stream.generate(() -> replica(0)).limit(10).toList();
        work(20, 100);

        for (int round = 0; round < 2; round++) {
            for (ReplicaState actor : actors) {
                state = actor;
                Visit visit = begin(Until.END_OF_TURN);
                state.throwsAt(visit, 0, now);
                state.turnEnds(visit, 0, now);
            }
        }

        assertThat(actors).allMatch(actor -> actor.pace(ANY, 0, now).throwing());
    }

    private Visit passToChild(Until until) {
        Visit visit = begin(until);
        state.passedToChild(visit, false, now);
        state.setChildren(2);
        state.turnEnds(visit, 0, now += 1_000);
        return visit;
    }

    private void childWorks(Visit visit, long millis) {
        pass(millis);
        assertThat(state.childIsDone(visit, millis * MILLI, now)).isTrue();
        state.ends(visit, false, 0, now);
    }

    @Test
    void anActorTakesOneLongJobForEachChildFromItsFirstMessageOn() {
        Visit first = passToChild(Until.END_OF_TURN);
        assertThat(state.room(ANY, now)).isOne();
        passToChild(Until.END_OF_TURN);

        pass(5_000);
        assertThat(state.room(ANY, now)).isZero();

        childWorks(first, 5_000);
        assertThat(state.room(ANY, now)).isOne();
        assertThat(pace.read().lanes()).isEqualTo(2);
        assertThat(pace.read().seconds()).isCloseTo(2.5, within(0.1));
    }

    @Test
    void childrenThatOnlyPassMessagesOnSetNoLimit() {
        for (int i = 0; i < 20; i++) {
            childWorks(passToChild(Until.END_OF_TURN), 0);
        }

        assertThat(pace.children.lanes()).isZero();
    }

    @Test
    void childrenThatEndEachMessageAtOnceMakeItSuspect() {
        for (int i = 0; i < 100; i++) {
            childWorks(passToChild(Until.END_OF_TURN), 50);
        }

        for (int i = 0; i < 30; i++) {
            childWorks(passToChild(Until.END_OF_TURN), 0);
        }

        assertThat(state.state(now)).isEqualTo(SUSPECT);
        assertThat(pace.read().seconds()).isGreaterThan(0.015);
    }

    @Test
    void aFirstSlowReplyOfOneActorDoesNotCutTheWaitForThoseOfAnother() {
        ReplicaState first = state;
        Visit answered = leaveOpen(Until.FOUND_REPLY);
        state = replica(0);
        leaveOpen(Until.FOUND_REPLY);
        pass(45_000);
        first.review(now);

        first.ends(answered, false, 0, now);
        pass(30_000);

        assertThat(state.mayReply(now)).isTrue();
        pass(61_000);
        assertThat(state.mayReply(now)).as("the wait has an end").isFalse();
    }

    @Test
    void aDownscaleAwaitsTheFirstReplyThatAChildHasPutOff() {
        work(1, 0);
        pass(2_000);

        childWorks(passToChild(Until.FOUND_REPLY), 0);
        pass(30_000);

        assertThat(state.mayReply(now)).isTrue();
    }

    private boolean isOccupied() {
        return state.pace(ANY, 0, now).occupied();
    }

    @Test
    void anOpenReplyOccupiesTheActorUntilTestsHaveOverlapped() {
        Visit first = leaveOpen(Until.FOUND_REPLY);
        pass(8_000);
        assertThat(first.verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
        assertThat(isOccupied()).isTrue();
        state.ends(first, false, 0, now);

        for (int test = 0; test < 3; test++) {
            Visit earlier = leaveOpen(Until.FOUND_REPLY);
            assertThat(isOccupied()).as("a test is due").isFalse();
            Visit later = leaveOpen(Until.FOUND_REPLY);
            assertThat(isOccupied()).isTrue();
            state.ends(earlier, false, 0, now += 8_000 * MILLI);
            state.ends(later, false, 0, now);
        }

        leaveOpen(Until.FOUND_REPLY);
        leaveOpen(Until.FOUND_REPLY);
        assertThat(isOccupied()).isFalse();
    }

    @Test
    void aDrainDoesNotLetAMessageFailForWantOfItsFirstReply() {
        Visit unanswered = leaveOpen(Until.FOUND_REPLY);
        state.drain();
        pass(1_100);

        assertThat(unanswered.verdict()).isEqualTo(Verdict.DONE);
    }

    @Test
    void anActorThatAnswersMostFromItsCacheStaysOpenWhileItsLoadsAreSlow() {
        Deque<Visit> loads = new ArrayDeque<>();
        for (int i = 0; i < 1_000; i++) {
            assertThat(state.room(ANY, now)).as("at message %d", i).isPositive();
            if (i % 5 == 4) {
                loads.add(leaveOpen(Until.FOUND_REPLY));
            } else {
                work(1, 0);
            }
            pass(50);
            if (loads.size() > (i < 200 ? 0 : 40)) {
                state.ends(loads.remove(), false, 0, now);
            }
        }

        assertThat(pace.read().kind()).isEqualTo(ActorUse.Kind.MANY);
    }

    @Test
    void anActorThatWorksInItsTurnIsNotHeldUpByAMissingReply() {
        Visit answered = begin(Until.FOUND_REPLY);
        state.turnEnds(answered, 0, now += 60 * MILLI);
        state.ends(answered, false, 0, now += MILLI);
        pass(500);

        state.turnEnds(begin(Until.FOUND_REPLY), 0, now += 60 * MILLI);
        state.turnEnds(begin(Until.FOUND_REPLY), 0, now += 60 * MILLI);

        assertThat(state.room(ANY, now)).isPositive();
    }

    @Test
    void aChildThatHoldsUpMessagesMakesItSuspect() {
        Visit visit = begin(Until.END_OF_TURN);
        state.passedToChild(visit, false, now);
        state.turnEnds(visit, 0, now);
        assertThat(state.childIsDone(visit, 200 * MILLI, now)).isTrue();

        state.childHoldsUpFor(500 * MILLI);
        assertThat(state.state(now)).isEqualTo(SERVING);
        state.childHoldsUpFor(700 * MILLI);
        assertThat(state.state(now)).isEqualTo(SUSPECT);
    }

    @Test
    void aClassicSenderWithoutRepliesSoonHoldsNothing() {
        Visit first = leaveOpen(Until.POSSIBLE_REPLY);
        assertThat(isOccupied()).isFalse();
        pass(1_100);

        assertThat(first.verdict()).isEqualTo(Verdict.DONE);
        assertThat(leaveOpen(Until.POSSIBLE_REPLY).verdict()).isEqualTo(Verdict.DONE);
        assertThat(state.mayReply(now)).as("it may be a long job").isTrue();

        pass(130_000);
        leaveOpen(Until.FOUND_REPLY);
        assertThat(state.isAtRest(now)).isTrue();
    }

    @Test
    void aLateFirstReplyMakesItsClassCount() {
        replyLater(1, 30_000);

        assertThat(leaveOpen(Until.FOUND_REPLY).verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
    }

    @Test
    void missingRepliesFreeTheirSlotsMakeItSuspectAndFailAtTheTimeout() {
        replyLater(50, 100);
        Visit first = leaveOpen(Until.FOUND_REPLY);
        for (int i = 0; i < 4; i++) {
            leaveOpen(Until.FOUND_REPLY);
        }

        pass(400);
        assertThat(first.verdict()).isEqualTo(Verdict.SET_ASIDE);
        assertThat(state.state(now)).isEqualTo(SUSPECT);
        assertThat(state.room(ANY, now)).isPositive();

        replyLater(1, 100);
        assertThat(state.state(now)).isEqualTo(SERVING);
        pass(60_000);
        assertThat(first.verdict()).isEqualTo(Verdict.LOST);
    }

    @Test
    void aWrittenNumberLimitsOnlyNamedReplies() {
        state = replica(2);

        Visit named = leaveOpen(Until.NAMED_REPLY);
        pass(59_000);
        assertThat(named.verdict()).isEqualTo(Verdict.HOLDS_ITS_SLOT);
        assertThat(state.room(ANY, now)).isOne();
        assertThat(state.pace(ANY, 0, now).lanes())
                .as("one beside the overdue reply")
                .isEqualTo(2);
        assertThat(state.pace(ANY, 0, now).cap()).isEqualTo(2);

        Visit second = leaveOpen(Until.NAMED_REPLY);
        assertThat(state.room(ANY, now)).isZero();
        state.ends(second, false, 0, now);
        assertThat(leaveOpen(Until.FOUND_REPLY).verdict()).isEqualTo(Verdict.SET_ASIDE);
        assertThat(state.room(ANY, now)).isOne();
    }

    @Test
    void theRestOfARunGoesBackOnceNamedRepliesFillTheCap() {
        state = replica(2);
        state.delivered(3, now);

        leaveOpen(Until.NAMED_REPLY);
        assertThat(state.hasTakenTooMany(now)).isFalse();
        leaveOpen(Until.NAMED_REPLY);
        assertThat(state.hasTakenTooMany(now)).isTrue();
    }

    @Test
    void aQueueThatAnswersOnlySomeMessagesTakesWhatAPoolWouldGiveIt() {
        for (int i = 0; i < 50; i++) {
            Visit next = leaveOpen(Until.FOUND_REPLY);
            pass(200);
            if (random.nextBoolean()) {
                state.ends(next, false, 0, now);
            }
        }

        assertThat(work()).isEqualTo(Work.UNSEEN);
        assertThat(state.pace(ANY, 0, now).occupied()).isFalse();
        assertThat(state.room(ANY, now)).isGreaterThan(1_000);
    }

    @Test
    void anActorWithoutAQueueSoonTakesThousands() {
        IntStream.range(0, 16).forEach(_ -> leaveOpen(Until.FOUND_REPLY));

        assertThat(state.room(ANY, now)).isGreaterThan(1_000);
    }
}
