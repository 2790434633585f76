package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.stories.Outcome.Fault;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Drawn actors under a load that ten replicas cannot serve. Swell cures the drawn troubles too soon for them to need an alarm. */
class OverloadedActorsTest {

    @Test
    void noneIsHealthy() {
        long seed = Long.getLong("stories.seed", 1);
        System.out.println("stories.seed=" + seed);
        List<Story> stories = Stream.iterate(0, number -> number + 1)
                .map(number -> StoryDraw.plain(seed, number))
                .filter(story ->
                        story.kind().work() != Story.Work.FUTURE && story.kind().mailbox() == Story.Mailbox.DEFAULT)
                .limit(8)
                .map(OverloadedActorsTest::overloaded)
                .toList();

        assertThat(Stage.play(stories, Duration.ZERO)).allSatisfy(outcome -> {
            assertThat(outcome.hasSuffered(55)).isTrue();
            assertThat(outcome.faults())
                    .as(outcome.timeline())
                    .doesNotContain(Fault.SILENT, Fault.NO_ALARM, Fault.DISAGREED);
        });
    }

    /** Fills 30 actors, with short messages or with long ones. */
    private static Story overloaded(Story drawn) {
        int rate = drawn.number() % 2 == 0 ? 30 : 5;
        return drawn.with(new Story.Load(60 * rate, 60, 30.0 / rate, Story.Sizes.EVEN, 4, 1));
    }
}
