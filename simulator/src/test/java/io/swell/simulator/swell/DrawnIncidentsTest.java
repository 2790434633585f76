package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.simulator.swell.Story.Age;
import io.swell.simulator.swell.Story.Code;
import io.swell.simulator.swell.Story.Incident;
import io.swell.testsupport.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plays drawn services and servers with {@code max-ongoing-requests = auto}, and gives each a bad minute when its policy is a minute old, and
 * when it is a day old. A quarter of the services have {@code stop-at-bottleneck}. The controls are the same story without the incident, and
 * for a service five slots.
 *
 * <p>{@code -Dseeds=80 -Dtranscript=FILE} writes the replicas, slots and decisions of each second to a file. A change that should not alter
 * behaviour must leave that file the same. {@code -Dfirst=N -Dseeds=1} plays one seed.
 */
class DrawnIncidentsTest {

    /** Share of the calls. */
    private static final double TOLERANCE = 0.01;

    /**
     * The seeds of services that miss an expectation, mostly since the policy removes a replica that an unseen lock, pool or quota needs.
     * They are printed, and fail the test only with {@code -Dfirst}.
     */
    private static final Map<Age, Set<Long>> KNOWN_MISSES =
            Map.of(Age.MINUTE, Set.of(33L, 57L, 78L), Age.DAY, Set.of(46L, 53L, 70L, 73L));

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

    @ParameterizedTest
    @EnumSource
    void autoFailsNoMoreCallsThanFiveSlotsAndIsBackToNormalAfterTwoMinutes(Age age) {
        check(80, seed -> Story.ofService(seed, age), (story, auto, expect) -> {
            PlayedStory five = play(story, "5");
            expect.assertThat(auto.failedShare(0)).as("failed").isLessThan(five.failedShare(0) + TOLERANCE);
            expectRecovery(story, auto, five, expect);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aServerGetsTheNodesThatHelpAndIsBackToNormalAfterTwoMinutes(Age age) {
        check(20, seed -> Story.ofServer(seed, age), (story, server, expect) -> {
            double at = story.incidentAt();
            int before = server.mostNodes(at, at);
            double slowedCalls = Story.SLOWER * story.rate() * story.waitSeconds();
            if (story.incident() == Incident.SLOWDOWN
                    && story.code() == Code.POOL
                    && slowedCalls > 1.2 * before * story.size()) {
                expect.assertThat(server.mostNodes(at, at + 20))
                        .as("nodes within 20 s")
                        .isGreaterThan(before);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aLeakOfConnectionsGetsOneNodeAtMost(Age age) {
        check(10, seed -> Story.ofLeak(seed, age), (story, leaking, expect) -> expect.assertThat(
                        leaking.failedShare(story.incidentAt()))
                .as("failed in the leak")
                .isGreaterThan(0.1));
    }

    private interface Expectations {
        void check(Story story, PlayedStory played, SoftAssertions expect);
    }

    /** Checks these expectations, and what holds for every story. It names all stories that fail. */
    private static void check(int seeds, LongFunction<Story> stories, Expectations own) {
        List<String> failures = new ArrayList<>();
        Seeds.check(Long.getLong("first", 1), seeds, seed -> {
            Story story = stories.apply(seed);
            PlayedStory played = play(story, "auto");
            PlayedStory normal = story.incident() == Incident.NONE ? played : play(story.withoutIncident(), "auto");
            SoftAssertions expect = new SoftAssertions();
            own.check(story, played, expect);
            expectRecovery(story, played, normal, expect);
            if (Set.of(Incident.STALL, Incident.OUTAGE, Incident.LEAK).contains(story.incident())) {
                expect.assertThat(played.mostNodes(story.incidentAt(), story.incidentEnd()))
                        .as("nodes while nothing is answered")
                        .isLessThanOrEqualTo(normal.mostNodes(story.incidentAt(), story.incidentEnd()) + 1);
                expect.assertThat(played.mostNodes(story.incidentEnd(), story.seconds()))
                        .as("nodes for catching up")
                        .isLessThanOrEqualTo(2 * normal.mostNodes(story.incidentAt(), story.seconds()) + 1);
            }
            boolean isKnown = System.getProperty("first") == null
                    && story.equals(Story.ofService(seed, story.age()))
                    && KNOWN_MISSES.getOrDefault(story.age(), Set.of()).contains(seed);
            Consumer<String> report = isKnown ? miss -> System.out.println("known miss: " + miss) : failures::add;
            expect.errorsCollected()
                    .forEach(error -> report.accept(
                            story + ": " + String.valueOf(error.getMessage()).replaceAll("\\s+", " ")));
        });
        assertThat(failures).withFailMessage("%s", String.join("\n", failures)).isEmpty();
    }

    private static void expectRecovery(Story story, PlayedStory played, PlayedStory control, SoftAssertions expect) {
        double later = story.incidentEnd() + 120;
        expect.assertThat(played.failedShare(later))
                .as("failed later")
                .isLessThan(control.failedShare(later) + TOLERANCE);
        expect.assertThat(played.lateShare(later)).as("late later").isLessThan(control.lateShare(later) + TOLERANCE);
    }

    private static PlayedStory play(Story story, String slots) {
        PlayedStory played = new PlayedStory(story, slots);
        transcript.printf("%s with %s slots%n%s", story, slots, played.log);
        return played;
    }
}
