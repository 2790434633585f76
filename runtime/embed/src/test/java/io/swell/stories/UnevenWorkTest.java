package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.stories.Story.Api;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Kind;
import io.swell.stories.Story.Load;
import io.swell.stories.Story.Origin;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Sizes;
import io.swell.stories.Story.Supervisor;
import io.swell.stories.Story.Trouble;
import io.swell.stories.Story.Work;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fixed stories in which a child now and then takes about 10 s for a message, so that its sound parent may look sick. */
class UnevenWorkTest {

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

    @Test
    void noActorFaresWorseThanBehindAGroupRouter() {
        Stage.warmUp();

        List<Outcome> outcomes = Stage.play(List.of(BESIDE_A_BROKEN_ACTOR, WITH_SOME_REPLIES), Duration.ofSeconds(5));

        outcomes.forEach(System.out::println);
        assertThat(outcomes)
                .allSatisfy(outcome -> assertThat(outcome.unlistedFaults())
                        .as(outcome.timeline())
                        .isEmpty());
    }
}
