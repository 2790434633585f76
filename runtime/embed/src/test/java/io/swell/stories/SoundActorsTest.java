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
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Actors that may look sick, and are not. */
class SoundActorsTest {

    private static final Duration GRACE = Duration.ofMinutes(1);

    private final List<Story> stories = new ArrayList<>();

    @Test
    void anActorWithACacheIsNotSuspect() {
        Load cached = new Load(1200, 30, 0.005, Sizes.CACHED, 4, 4);
        add(Work.RECEIVE, Replies.ALL, cached, Trouble.NONE);
        add(Work.RECEIVE, Replies.NONE, cached, Trouble.NONE);

        assertThat(Stage.play(stories, GRACE)).allSatisfy(outcome -> {
            assertThat(outcome.swell().ledger.lost()).isZero();
            assertThat(outcome.statuses())
                    .extracting(Outcome.Seen::status)
                    .isNotEmpty()
                    .allSatisfy(status -> {
                        assertThat(status.degraded()).as(status.detail()).isFalse();
                        assertThat(status.detail()).doesNotContain("suspect", "stuck");
                    });
        });
    }

    @Test
    void aJobOf100SecondsSurvivesADownscale() {
        add(Work.RECEIVE, Replies.ALL, new Load(2, 2, 100, Sizes.EVEN, 2, 1), Trouble.DOWNSCALE);
        add(Work.FUTURE, Replies.ALL, new Load(20, 2, 100, Sizes.EVEN, 2, 1), Trouble.DOWNSCALE);

        List<Outcome> outcomes = Stage.play(stories, GRACE);

        outcomes.forEach(System.out::println);
        assertThat(outcomes).allSatisfy(outcome -> {
            assertThat(outcome.swell().ledger.actorsUsed())
                    .as("replicas with a job")
                    .isGreaterThan(1);
            assertThat(outcome.statuses())
                    .extracting(seen -> seen.status().target())
                    .contains(1);
            assertThat(outcome.swell().ledger.lost()).as("lost jobs").isZero();
        });
    }

    private void add(Work work, Replies replies, Load load, Trouble trouble) {
        for (Api api : Api.values()) {
            Kind kind = new Kind(api, Supervisor.NONE, work, replies, Origin.THIS_NODE);
            stories.add(new Story(stories.size(), stories.size(), Caller.ROUTER, kind, load, trouble, 10));
        }
    }
}
