package io.swell.handle.choice;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.routing.PlayedRouter;
import io.swell.handle.routing.PlayedRouter.Answer;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.RouterNeeds.Unseen;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.ReplicaPace.Work;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Actors that end each turn at once, and keep its work. */
class EvenSharesTest {

    private static ReplicaPace quick(Work work) {
        return new ReplicaPace(ServingState.SERVING, 20_000, 1, false, false, 0, false, work, false);
    }

    /** The first one is near, and the others are on another node. */
    private static PlayedRouter actors(int first, int poolSize, Work work) {
        return new PlayedRouter(
                first, poolSize, (actor, _) -> new Answer(actor == 0 ? MILLI / 10 : 5 * MILLI, quick(work), false));
    }

    @Test
    void theNearestActorTakesMostOfABurstOnlyIfItsWorkIsSeen() {
        assertThat(actors(4, 4, Work.SEEN).send(400).pass(SECOND).counts().getFirst())
                .isGreaterThan(300);
        assertThat(actors(4, 4, Work.UNSEEN).send(400).pass(SECOND).counts())
                .allMatch(count -> count >= 93 && count <= 107);
    }

    @Test
    void aBurstWaitsForItsPoolAndKeepsItsOrderOfWaits() {
        PlayedRouter actors = actors(1, 10, Work.UNSEEN).send(100).pass(300 * MILLI);

        assertThat(actors.counts().getFirst()).isLessThanOrEqualTo(2);
        assertThat(actors.needs).extracting(RouterNeeds::unseen).containsExactly(Unseen.WITHOUT_POOL);

        actors.start(9).pass(SECOND);

        assertThat(actors.counts()).allMatch(count -> count >= 9 && count <= 11);
        assertThat(actors.got).allSatisfy(numbers -> assertThat(numbers.get(4)).isBetween(30, 55));
    }

    @Test
    void aPoolThatDoesNotStartIsAwaitedForOneSecondOnce() {
        PlayedRouter actors = actors(2, 10, Work.UNSEEN).send(100).pass(1_500 * MILLI);
        assertThat(actors.ongoing.unanswered()).isZero();

        assertThat(actors.pass(60 * SECOND).send(10).pass(100 * MILLI).ongoing.unanswered())
                .isZero();
    }

    @Test
    void withoutAWrittenMaximumThePresentActorsShareAtOnce() {
        PlayedRouter actors = actors(2, 0, Work.UNSEEN).send(20).pass(100 * MILLI);

        assertThat(actors.counts()).allMatch(count -> count >= 9 && count <= 11);
        assertThat(actors.needs).isEmpty();
    }

    @Test
    void anActorInALongTurnHoldsTheOthersUpOnlyOnce() {
        PlayedRouter actors = new PlayedRouter(
                3,
                3,
                (actor, number) ->
                        new Answer(actor == 0 && number > 2 ? 60 * SECOND : MILLI, quick(Work.UNSEEN), false));

        actors.send(300).pass(600 * MILLI);

        assertThat(actors.ongoing.waiting()).isZero();
    }

    @Test
    void aQuickStreamTravelsInRuns() {
        PlayedRouter actors = actors(4, 4, Work.UNSEEN).send(100_000).pass(30 * SECOND);

        assertThat(actors.ongoing.unanswered()).isZero();
        assertThat(actors.sent).hasSizeLessThan(100_000 / 16);
    }

    @Test
    void aLargeBurstTravelsInRunsFromItsStart() {
        PlayedRouter actors = actors(30, 30, Work.UNSEEN).send(30_000).pass(30 * SECOND);

        assertThat(actors.sent).hasSizeLessThan(1_200);
        assertThat(actors.counts()).allMatch(count -> count >= 930 && count <= 1_070);
    }

    @Test
    void thePoolIsReportedOnlyWhileMessagesCome() {
        PlayedRouter actors = actors(4, 4, Work.GUESSED);
        IntStream.range(0, 20).forEach(_ -> actors.send(1).pass(SECOND));
        actors.pass(10 * SECOND);
        assertThat(actors.needs).hasSizeBetween(4, 5).allMatch(it -> it.unseen() == Unseen.SPREAD);

        actors.needs.clear();

        assertThat(actors.pass(60 * SECOND).needs).isEmpty();
    }
}
