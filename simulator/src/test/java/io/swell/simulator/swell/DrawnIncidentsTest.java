package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Seeds;
import org.junit.jupiter.api.Test;

/** Plays drawn services and bad minutes twice: with {@code max-ongoing-requests = auto}, and with five slots. */
class DrawnIncidentsTest {

    @Test
    void autoFailsNoMoreCallsThanFiveSlotsAndIsBackToNormalAfterTwoMinutes() {
        Seeds.check(1, 80, seed -> {
            Story story = Story.draw(seed);
            PlayedStory auto = new PlayedStory(story, "auto");
            PlayedStory five = new PlayedStory(story, "5");
            double later = story.incidentEnd() + 120;

            assertThat(auto.failedShare(0))
                    .as("failed in %s%n%s", story, auto.log)
                    .isLessThan(five.failedShare(0) + 0.01);
            assertThat(auto.failedShare(later))
                    .as("failed later in %s%n%s", story, auto.log)
                    .isLessThan(five.failedShare(later) + 0.01);
            // In three minutes, one step of the policy makes some percent late. So does an unseen pool that is nearly
            // full.
            assertThat(auto.lateShare(later))
                    .as("late later in %s%n%s", story, auto.log)
                    .isLessThan(five.lateShare(later) + (story.waitsUnseen() ? 0.2 : 0.05));
        });
    }
}
