package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Plays drawn services and bad minutes with {@code max-ongoing-requests = auto}. The controls are five slots, and {@code auto} without the
 * incident.
 *
 * <p>{@code -Dseeds=80 -Dtranscript=FILE} writes the replicas, slots and decisions of each second to a file. A change that should not alter
 * behaviour must leave that file the same.
 */
class DrawnIncidentsTest {

    /** Share of the calls. */
    private static final double TOLERANCE = 0.01;

    private static PrintWriter transcript;

    @BeforeAll
    static void openTranscript() throws IOException {
        String file = System.getProperty("transcript");
        transcript = new PrintWriter(file == null ? Writer.nullWriter() : Files.newBufferedWriter(Path.of(file)));
    }

    @AfterAll
    static void closeTranscript() {
        transcript.close();
    }

    @Test
    void autoFailsNoMoreCallsThanFiveSlotsAndIsBackToNormalAfterTwoMinutes() {
        Seeds.check(1, 80, seed -> {
            Story story = Story.draw(seed);
            PlayedStory auto = new PlayedStory(story, "auto");
            PlayedStory five = new PlayedStory(story, "5");
            PlayedStory normal = new PlayedStory(story.withoutIncident(), "auto");
            double later = story.incidentEnd() + 120;
            transcript.printf("%s%nauto%n%sfive%n%snormal%n%s", story, auto.log, five.log, normal.log);

            assertThat(auto.failedShare(0))
                    .as("failed in %s%n%s", story, auto.log)
                    .isLessThan(five.failedShare(0) + TOLERANCE);
            assertThat(auto.failedShare(later))
                    .as("failed later in %s%n%s", story, auto.log)
                    .isLessThan(Math.min(five.failedShare(later), normal.failedShare(later)) + TOLERANCE);
            assertThat(auto.lateShare(later))
                    .as("late later in %s%n%s", story, auto.log)
                    .isLessThan(Math.min(five.lateShare(later), normal.lateShare(later)) + TOLERANCE);
        });
    }
}
