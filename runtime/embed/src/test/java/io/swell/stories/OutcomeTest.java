package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.stories.Outcome.Fault;
import io.swell.stories.Story.Api;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Kind;
import io.swell.stories.Story.Load;
import io.swell.stories.Story.Origin;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Rows;
import io.swell.stories.Story.Sizes;
import io.swell.stories.Story.Supervisor;
import io.swell.stories.Story.Trouble;
import io.swell.stories.Story.Work;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits by which stories are judged, without nodes. */
class OutcomeTest {

    private static final Load LIGHT = new Load(720, 45, 0.04, Sizes.EVEN, 10, 1);
    private static final Load BATCH = new Load(new Shape.Batch(100, 0), 100, 90, 0.5, Sizes.EVEN, 10, 1);

    @Test
    void tenReplicasAreTooManyForAHandleWhereOneSuffices() {
        for (Work work : Work.values()) {
            Story story = story(work, LIGHT).behind(Caller.HANDLE, 0);

            assertThat(withActors(10, story).faults()).contains(Fault.COSTLY);
            assertThat(withActors(3, story).faults()).doesNotContain(Fault.COSTLY);
        }
    }

    @Test
    void aRouterMayKeepAllItsActors() {
        assertThat(withActors(10, story(Work.RECEIVE, LIGHT)).faults()).doesNotContain(Fault.COSTLY);
    }

    @Test
    void aHandleMayKeepTheReplicasOfABatchForHalfAMinute() {
        assertThat(new IdealPool(story(Work.RECEIVE, BATCH)).allowedReplicaSeconds())
                .isEqualTo(35 * 12 + 55 * 3);
        assertThat(new IdealPool(story(Work.FUTURE, BATCH)).allowedReplicaSeconds())
                .isEqualTo(90 * 3);
    }

    @Test
    void aBatchMayWaitATenthLongerThanInAFullPoolAndTheGoalOnTop() {
        IdealPool pool = new IdealPool(story(Work.RECEIVE, BATCH));

        assertThat(pool.allowedWait(9)).isEqualTo(0.5);
        assertThat(pool.allowedWait(99)).isCloseTo(1.1 * 4.5 + 0.5, within(1e-9));
        assertThat(new IdealPool(story(Work.CHILDREN, BATCH)).allowedWait(99)).isCloseTo(1.1 * 2 + 0.5, within(1e-9));
    }

    @Test
    void aStoryWithoutTroubleMayLoseNoMessage() {
        Outcome outcome = withActors(1, story(Work.RECEIVE, LIGHT));
        Ledger ledger = outcome.swell().ledger;
        IntStream.range(0, 500).forEach(each -> ledger.done(ledger.send()));
        ledger.send();

        assertThat(outcome.faults()).contains(Fault.LOST_WITHOUT_TROUBLE).doesNotContain(Fault.LOST);
    }

    @Test
    void aMessageThatIsDoneAfterTheEndIsOnlyLate() {
        Outcome outcome = withActors(1, story(Work.RECEIVE, LIGHT));
        int number = outcome.swell().ledger.send();
        outcome.swell().hurry();
        outcome.swell().ledger.done(number);

        assertThat(outcome.faults()).contains(Fault.LATE).doesNotContain(Fault.LOST_WITHOUT_TROUBLE);
    }

    @Test
    void anAnsweredMessageIsLostWithoutItsRow() {
        Outcome outcome = withActors(1, story(Work.RECEIVE, LIGHT));
        Ledger ledger = outcome.swell().ledger;
        int number = ledger.send();
        ledger.owesRow(number);
        ledger.done(number);
        assertThat(outcome.faults()).contains(Fault.LOST_WITHOUT_TROUBLE);

        ledger.wroteRow(number);
        assertThat(outcome.faults()).doesNotContain(Fault.LOST_WITHOUT_TROUBLE);
    }

    @Test
    void rowsAreDrawnOnlyWhereNoActorMayStop() {
        List<Story> withRows = IntStream.range(0, 300)
                .mapToObj(number -> StoryDraw.of(1, number))
                .filter(story -> story.kind().rows() != Rows.NONE)
                .toList();

        assertThat(withRows)
                .extracting(story -> story.kind().rows())
                .contains(Rows.BUFFER, Rows.TIMER, Rows.SINK, Rows.CHILD);
        assertThat(withRows).allSatisfy(story -> {
            assertThat(story.caller()).isEqualTo(Caller.ROUTER);
            assertThat(story.suitsAHandle()).isFalse();
            assertThat(story.trouble()).isEqualTo(Trouble.NONE);
            assertThat(story.load().minReplicas()).isEqualTo(1);
        });
    }

    @Test
    void aStoryWithoutStatusesFails() {
        assertThat(withActors(1, story(Work.RECEIVE, LIGHT)).faults()).containsExactly(Fault.SILENT);
    }

    @Test
    void aFullPoolServesEachDrawnLoadSoonAfterItsEnd() {
        assertThat(IntStream.range(0, 1000).mapToObj(number -> StoryDraw.of(1, number)))
                .allSatisfy(story -> assertThat(
                                new IdealPool(story).beginsAt(story.arrivals().size() - 1))
                        .as("%s", story)
                        .isLessThan(story.load().seconds() + Story.TROUBLE_SECONDS));
    }

    private static Story story(Work work, Load load) {
        Kind kind = new Kind(Api.TYPED, Supervisor.NONE, work, Replies.ALL, Origin.THIS_NODE);
        return new Story(0, 0, Caller.ROUTER, kind, load, Trouble.NONE, 0);
    }

    private static Outcome withActors(int actors, Story story) {
        Side swell = new Side(story);
        IntStream.range(0, actors).forEach(actor -> swell.ledger.started("actor-" + actor));
        swell.ledger.start();
        return new Outcome(swell, new Side(story), new Outcome.Counts(0, 0, 0, 0), List.of());
    }
}
