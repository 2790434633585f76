package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.stories.Outcome.Fault;
import io.swell.stories.Story.Api;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Kind;
import io.swell.stories.Story.Load;
import io.swell.stories.Story.Mailbox;
import io.swell.stories.Story.Origin;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Rows;
import io.swell.stories.Story.Sizes;
import io.swell.stories.Story.Supervisor;
import io.swell.stories.Story.Trouble;
import io.swell.stories.Story.Work;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits by which stories are judged, without nodes. */
class OutcomeTest {

    private static final Load LIGHT = new Load(720, 45, 0.04, Sizes.EVEN, 10, 1);
    private static final Load BATCH = new Load(new Shape.Batch(100, 0), 100, 90, 0.5, Sizes.EVEN, 10, 1);
    private static final Delays IDLE = new Delays(Collections.nCopies(100, 0.002));
    private static final Delays OVERLOADED = new Delays(Collections.nCopies(100, 0.4));

    @Test
    void oneLateOrLostMessageFailsNoStory() {
        Story story = story(Work.RECEIVE, LIGHT);

        assertThat(losing(1, story, IDLE).faults()).doesNotContain(Fault.LATE, Fault.LOST);
        assertThat(losing(2, story, IDLE).faults()).contains(Fault.LATE, Fault.LOST);
    }

    @Test
    void onlyAnOverloadedMachineGetsAnotherTry() {
        Story troubled =
                new Story(0, 0, Caller.ROUTER, story(Work.RECEIVE, LIGHT).kind(), LIGHT, Trouble.HANG, 0);

        assertThat(losing(2, troubled, OVERLOADED).needsRepeat()).isTrue();
        assertThat(losing(2, troubled, IDLE).needsRepeat()).isFalse();
    }

    @Test
    void noOverloadExcusesALossWithoutTrouble() {
        assertThat(losing(1, story(Work.RECEIVE, LIGHT), OVERLOADED).needsRepeat())
                .isFalse();
    }

    @Test
    void aKnownLimitExcusesOnlyItsFaultsInItsKindOfStory() {
        assertThat(KnownLimit.excusing(unplayed(withDatabase(4), IDLE), Fault.NO_ALARM))
                .contains(KnownLimit.HIDDEN_WAIT);
        assertThat(KnownLimit.excusing(unplayed(withDatabase(4), IDLE), Fault.DOUBLED))
                .isEmpty();
        assertThat(KnownLimit.excusing(unplayed(withDatabase(0), IDLE), Fault.NO_ALARM))
                .isEmpty();
    }

    @Test
    void noKnownLimitExcusesALostMessage() {
        assertThat(IntStream.range(0, 1000).mapToObj(number -> unplayed(StoryDraw.of(1, number), IDLE)))
                .allMatch(it -> KnownLimit.excusing(it, Fault.LOST).isEmpty()
                        && KnownLimit.excusing(it, Fault.LOST_WITHOUT_TROUBLE).isEmpty());
    }

    @Test
    void theSummaryCountsAndNamesEachFailure() {
        Outcome outcome = losing(2, story(Work.RECEIVE, LIGHT), IDLE);

        assertThat(new Summary(7, List.of(outcome), 0).lines())
                .contains(
                        "summary: 1 late beyond their control [0]; of these, 1 without trouble [0]",
                        "summary: shares: 100.0 % are late, and 100.0 % lose more; the late ones by their limits: {none=1}",
                        "summary: 0 fail as listed []; 1 fail unlisted [0]")
                .anyMatch(line -> line.endsWith(outcome.toString()));
    }

    @Test
    void aFullDatabaseMakesCallsWaitInAnyPool() {
        Database database = new Database(2);

        assertThat(IntStream.range(0, 5).mapToObj(call -> database.call(0, begin -> 1)))
                .containsExactly(1.0, 1.0, 2.0, 2.0, 3.0);
        assertThat(database.call(10, begin -> 1)).isEqualTo(1);
        assertThat(database.mostCalls()).isEqualTo(5);
        assertThat(new IdealPool(withDatabase(4)).beginsAt(99)).isEqualTo(12);
    }

    @Test
    void aJobMayWaitForOneWriteAndForItsBatchToFill() {
        assertThat(new IdealPool(story(Work.BATCHES, BATCH)).allowedWait(99)).isCloseTo(0.5 + 0.3 + 0.5, within(1e-9));
    }

    @Test
    void eachKindOfWorkAndADatabaseAreDrawn() {
        List<Kind> kinds = IntStream.range(0, 300)
                .mapToObj(number -> StoryDraw.of(1, number).kind())
                .toList();

        assertThat(kinds).extracting(Kind::work).contains(Work.values());
        assertThat(kinds).anyMatch(Kind::hasDatabase);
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
        Outcome outcome = unplayed(story(Work.RECEIVE, LIGHT), IDLE);
        Ledger ledger = outcome.swell().ledger;
        IntStream.range(0, 500).forEach(each -> ledger.done(ledger.send()));
        ledger.send();

        assertThat(outcome.faults()).contains(Fault.LOST_WITHOUT_TROUBLE).doesNotContain(Fault.LOST);
    }

    @Test
    void aMessageThatIsDoneAfterTheEndIsOnlyLate() {
        Outcome outcome = unplayed(story(Work.RECEIVE, LIGHT), IDLE);
        Ledger ledger = outcome.swell().ledger;
        List<Integer> numbers = List.of(ledger.send(), ledger.send());
        outcome.swell().hurry();
        numbers.forEach(ledger::done);

        assertThat(outcome.faults()).contains(Fault.LATE).doesNotContain(Fault.LOST_WITHOUT_TROUBLE);
    }

    @Test
    void anAnsweredMessageIsLostWithoutItsRow() {
        Outcome outcome = unplayed(story(Work.RECEIVE, LIGHT), IDLE);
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
        assertThat(unplayed(story(Work.RECEIVE, LIGHT), IDLE).faults()).containsExactly(Fault.SILENT);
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

    private static Story withDatabase(int connections) {
        Kind kind = new Kind(
                Api.TYPED,
                Supervisor.NONE,
                Work.FUTURE,
                Replies.ALL,
                Origin.THIS_NODE,
                Mailbox.DEFAULT,
                Rows.NONE,
                connections);
        return new Story(0, 0, Caller.ROUTER, kind, BATCH, Trouble.NONE, 0);
    }

    /** So many of ten messages, of which the control loses none. */
    private static Outcome losing(int lost, Story story, Delays delays) {
        Outcome outcome = unplayed(story, delays);
        for (int number = 0; number < 10; number++) {
            outcome.control().ledger.done(outcome.control().ledger.send());
            outcome.swell().ledger.send();
            if (number >= lost) {
                outcome.swell().ledger.done(number);
            }
        }
        return outcome;
    }

    private static Outcome unplayed(Story story, Delays delays) {
        return new Outcome(new Side(story), new Side(story), new Outcome.Counts(0, 0, 0, 0), List.of(), delays);
    }
}
