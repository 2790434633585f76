package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.stories.Outcome.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plays drawn stories behind Swell and behind a group router. CONTRIBUTING.md lists the properties that choose them. */
class DrawnActorsTest {

    /** A story has a thread pool on each node. From 100 pools on, a JVM keeps starting threads, which fills two CPUs. */
    private static final int AT_ONCE = 30;

    private static final int MOST_DRAWN = 100_000;
    /** From the need for a replica to its first message: a report, a decision and a start. */
    private static final double SCALING_SECONDS = 2;

    /** The two kinds that are known to remain. Their losses are printed, and fail the test only beyond what their cause explains. */
    private static boolean isKnown(Outcome outcome, Fault fault) {
        Story story = outcome.story();
        int more = outcome.swell().ledger.lost() - outcome.control().ledger.lost();
        double seconds = more * story.load().seconds() / story.load().messages();
        return fault == Fault.LOST
                && seconds <= SCALING_SECONDS
                && switch (story.trouble()) {
                    // An early outage also meets the backlog of the start, which the control does not have.
                    case PARTNER_FAILS -> story.troubleAt() <= 6;
                    // The control's routee dies at its first exception. Swell restarts the actor, until it has a
                    // substitute.
                    case BROKEN_ACTOR ->
                        story.kind().api() == Story.Api.TYPED && story.kind().supervisor() == Story.Supervisor.NONE;
                    default -> false;
                };
    }

    @Test
    void noActorFaresWorseThanBehindAGroupRouter() {
        long seed = Long.getLong("stories.seed", 1);
        int atOnce = Integer.getInteger("stories.at-once", AT_ONCE);
        Integer only = Integer.getInteger("story");
        Pattern wanted = Pattern.compile(System.getProperty("stories.with", ""));
        List<Story> stories = (only == null ? IntStream.range(0, MOST_DRAWN) : IntStream.of(only))
                .mapToObj(number -> Story.draw(seed, number))
                .filter(story -> wanted.matcher(story.toString()).find())
                .limit(Integer.getInteger("stories", AT_ONCE))
                .toList();
        assertThat(stories).as("stories with %s", wanted).isNotEmpty();
        System.out.println("stories.seed=" + seed);

        if (only == null) { // a cold JVM would make the first stories late, on both sides
            Stage.play(
                    IntStream.range(0, 8)
                            .mapToObj(number -> Story.draw(0, number).shortened())
                            .toList(),
                    Duration.ZERO);
        }

        List<Integer> failed = new ArrayList<>();
        for (int from = 0; from < stories.size(); from += atOnce) {
            List<Story> some = stories.subList(from, Math.min(from + atOnce, stories.size()));
            for (Outcome outcome : Stage.play(some, Duration.ofSeconds(5))) {
                if (!outcome.faults().stream().allMatch(fault -> isKnown(outcome, fault))) {
                    failed.add(outcome.story().number());
                    System.out.println(outcome.timeline() + "failed " + outcome);
                } else if (!outcome.faults().isEmpty()) {
                    System.out.println("known " + outcome);
                }
            }
        }

        assertThat(failed)
                .as("%d failed stories of %d, with the seed %d", failed.size(), stories.size(), seed)
                .isEmpty();
    }
}
