package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The drawn stories that have found a fault. They are written out, so that they stay the same when the draw changes. */
class PastFaultsTest {

    /** In this story and the next, a child now and then takes about 10 s for a message, so that its sound parent may look sick. */
    private static final Story BESIDE_A_BROKEN_ACTOR = new Story(
            15,
            5459916890947727819L,
            Caller.ROUTER,
            new Kind(Api.CLASSIC, Supervisor.RESUME, Work.CHILDREN, Replies.NONE, Origin.OTHER_NODE),
            new Load(800, 50, 0.49738443858626186, Sizes.UNEVEN, 10, 1),
            Trouble.BROKEN_ACTOR,
            5);

    private static final Story WITH_SOME_REPLIES = new Story(
            7,
            1671540021243627399L,
            Caller.ROUTER,
            new Kind(Api.TYPED, Supervisor.BACK_OFF, Work.CHILDREN, Replies.SOME, Origin.THIS_NODE),
            new Load(800, 50, 0.44487359061685683, Sizes.UNEVEN, 9, 1),
            Trouble.NONE,
            7);

    /** Its exceptions are below a supervisor, and its mailbox is not a plain one. */
    private static final Story BROKEN_AMONG_LONG_JOBS = new Story(
            812,
            -5340036012033850281L,
            Caller.ROUTER,
            new Kind(
                    Api.CLASSIC,
                    Supervisor.RESUME,
                    Work.CHILDREN,
                    Replies.ONE_CLASS,
                    Origin.OTHER_NODE,
                    Mailbox.PRIORITY,
                    Rows.NONE,
                    0),
            new Load(new Shape.Batch(2, 3), 22, 45, 4.387290096383127, Sizes.EVEN, 10, 1),
            Trouble.BROKEN_ACTOR,
            9);

    private static final Story BACKLOG_IN_AN_OUTAGE = new Story(
            23,
            -8508649309559908755L,
            Caller.ROUTER,
            new Kind(Api.CLASSIC, Supervisor.RESTART, Work.OWN_QUEUE, Replies.ALL, Origin.OTHER_NODE),
            new Load(new Shape.Batch(600, 7), 645, 45, 0.097665401084238, Sizes.EVEN, 10, 1),
            Trouble.PARTNER_FAILS,
            8);

    @Test
    void noActorFaresWorseThanBehindAGroupRouter() {
        Stage.warmUp();

        List<Outcome> outcomes = Stage.play(
                List.of(BESIDE_A_BROKEN_ACTOR, WITH_SOME_REPLIES, BROKEN_AMONG_LONG_JOBS, BACKLOG_IN_AN_OUTAGE),
                Duration.ofSeconds(5));

        outcomes.forEach(System.out::println);
        assertThat(outcomes)
                .allSatisfy(outcome -> assertThat(outcome.unlistedFaults())
                        .as(outcome.timeline())
                        .isEmpty());
    }
}
