package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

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
import java.util.Set;
import java.util.function.BiFunction;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays drawn services and servers with {@code max-ongoing-requests = auto}, and gives each a bad minute when its policy is a minute old, and
 * when it is a day old. A quarter of the services have {@code stop-at-bottleneck}. The controls are the same story without the incident, and
 * for a service five slots. Each seed also draws a router's {@link Surge}.
 *
 * <p>{@code -Dseeds=80 -Dtranscript=FILE} writes the replicas, slots and decisions of each second to a file. A change that should not alter
 * behaviour must leave that file the same. {@code -Dfirst=N -Dseeds=1} plays one seed.
 */
class DrawnIncidentsTest {

    /** Share of the calls. */
    private static final double TOLERANCE = 0.01;

    private static final double RECOVERY_SECONDS = 120;

    /** A story of a day takes ten times as long as one of a minute, so only the profile {@code release} plays all of them. */
    private static final int DAYS_FOR_ONE_PLAYED = Boolean.getBoolean("tests.release") ? 1 : 5;

    /** Has a known fault. A test of its own asserts its failed calls, so that a cure shows too. */
    private static final Story UNSEEN_QUOTA = Story.ofService(53, Age.DAY);

    /** Has the manual's limit for a connection pool that Swell does not see. A test of its own asserts its late calls. */
    private static final Story NEARLY_FULL_POOL = Story.ofService(57, Age.MINUTE);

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
        check(80, age, Story::ofService, DrawnIncidentsTest::expectNoWorseThanFiveSlots);
    }

    /** A lock, nearly full replicas, single slots, a quota, and two shared pools: replicas are full although the load seems to need fewer. */
    @ParameterizedTest
    @ValueSource(longs = {33, 35, 46, 53, 70, 72, 73})
    void theSameHoldsAtTheLimitsThatAreHardestToSee(long seed) {
        assertThat(misses(Story.ofService(seed, Age.DAY), DrawnIncidentsTest::expectNoWorseThanFiveSlots))
                .isEmpty();
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.release", matches = "true")
    void aSingleSlotMeetsItsGoalOverADayThatIsPlayedCallByCall() {
        PlayedStory day = new PlayedStory(Story.ofService(46, Age.MINUTE).calmFor(CalmDay.SECONDS), "auto");

        assertThat(day.lateShare(0)).isLessThan(0.01);
    }

    /** The calm day has let one replica seem to serve more calls than its quota allows. */
    @Test
    void knownFaultAQuotaFailsMoreCallsThanWithFiveSlots() {
        assertThat(new PlayedStory(UNSEEN_QUOTA, "auto").failedShare(0)).isCloseTo(0.036, within(0.001));
        assertThat(new PlayedStory(UNSEEN_QUOTA, "5").failedShare(0)).isCloseTo(0.022, within(0.001));
    }

    /** The burst has raised the slots without filling any replica's pool. One replica then seems enough, whose pool is 70 % busy. */
    @Test
    void knownFaultANearlyFullPoolMakesSomeCallsLate() {
        double later = NEARLY_FULL_POOL.incidentEnd() + RECOVERY_SECONDS;

        assertThat(new PlayedStory(NEARLY_FULL_POOL, "auto").lateShare(later)).isCloseTo(0.015, within(0.001));
    }

    private static void expectNoWorseThanFiveSlots(Story story, PlayedStory auto, SoftAssertions expect) {
        if (auto.failedShare(0) >= TOLERANCE || !isFlawlessLater(story, auto)) {
            PlayedStory five = play(story, "5");
            if (!story.equals(UNSEEN_QUOTA)) {
                expect.assertThat(auto.failedShare(0)).as("failed").isLessThan(five.failedShare(0) + TOLERANCE);
            }
            expectRecovery(story, auto, five, expect);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aServerGetsTheNodesThatHelpAndIsBackToNormalAfterTwoMinutes(Age age) {
        check(20, age, Story::ofServer, (story, server, expect) -> {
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
        check(
                10,
                age,
                Story::ofLeak,
                (story, leaking, expect) -> expect.assertThat(leaking.failedShare(story.incidentAt()))
                        .as("failed in the leak")
                        .isGreaterThan(0.1));
    }

    @Test
    void aRouterGivesItsNodesBackAfterASurge() {
        Seeds.check(Long.getLong("first", 1), 40, seed -> {
            ClusterOutcome outcome = Surge.play(seed, transcript);

            assertThat(outcome.nodes().get(outcome.nodes().size() - 1)).isLessThanOrEqualTo(2);
        });
    }

    private interface Expectations {
        void check(Story story, PlayedStory played, SoftAssertions expect);
    }

    /** Names all stories that fail. */
    private static void check(int seeds, Age age, BiFunction<Long, Age, Story> stories, Expectations own) {
        List<String> failures = new ArrayList<>();
        Seeds.check(
                Long.getLong("first", 1),
                age == Age.DAY ? seeds / DAYS_FOR_ONE_PLAYED : seeds,
                seed -> failures.addAll(misses(stories.apply(seed, age), own)));
        assertThat(failures).withFailMessage("%s", String.join("\n", failures)).isEmpty();
    }

    /** Checks these expectations, and what holds for every story. */
    private static List<String> misses(Story story, Expectations own) {
        PlayedStory played = play(story, "auto");
        SoftAssertions expect = new SoftAssertions();
        own.check(story, played, expect);
        boolean answersNothing =
                Set.of(Incident.STALL, Incident.OUTAGE, Incident.LEAK).contains(story.incident());
        if (answersNothing || (story.incident() != Incident.NONE && !isFlawlessLater(story, played))) {
            PlayedStory normal = play(story.withoutIncident(), "auto");
            expectRecovery(story, played, normal, expect);
            if (answersNothing) {
                expect.assertThat(played.mostNodes(story.incidentAt(), story.incidentEnd()))
                        .as("nodes while nothing is answered")
                        .isLessThanOrEqualTo(normal.mostNodes(story.incidentAt(), story.incidentEnd()) + 1);
                expect.assertThat(played.mostNodes(story.incidentEnd(), story.seconds()))
                        .as("nodes for catching up")
                        .isLessThanOrEqualTo(2 * normal.mostNodes(story.incidentAt(), story.seconds()) + 1);
            }
        }
        return expect.errorsCollected().stream()
                .map(error -> story + ": " + String.valueOf(error.getMessage()).replaceAll("\\s+", " "))
                .toList();
    }

    /** No control can then be better by the tolerance, so none is played. */
    private static boolean isFlawlessLater(Story story, PlayedStory played) {
        double later = story.incidentEnd() + RECOVERY_SECONDS;
        return played.failedShare(later) < TOLERANCE && played.lateShare(later) < TOLERANCE;
    }

    private static void expectRecovery(Story story, PlayedStory played, PlayedStory control, SoftAssertions expect) {
        double later = story.incidentEnd() + RECOVERY_SECONDS;
        expect.assertThat(played.failedShare(later))
                .as("failed later")
                .isLessThan(control.failedShare(later) + TOLERANCE);
        if (!story.equals(NEARLY_FULL_POOL)) {
            expect.assertThat(played.lateShare(later))
                    .as("late later")
                    .isLessThan(control.lateShare(later) + TOLERANCE);
        }
    }

    private static PlayedStory play(Story story, String slots) {
        PlayedStory played = new PlayedStory(story, slots);
        transcript.printf("%s with %s slots%n%s", story, slots, played.log);
        return played;
    }
}
