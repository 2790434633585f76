package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.stories.Outcome.Fault;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Trouble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plays drawn stories behind Swell and behind a group router. CONTRIBUTING.md lists the properties that choose them. */
class DrawnActorsTest {

    /** A story has a thread pool on each node. From 100 pools on, a JVM keeps starting threads, which fills two CPUs. */
    private static final int AT_ONCE = 34;

    private static final int MOST_DRAWN = 100_000;

    /** Whether each story plays behind a router and behind a handle. */
    private static final boolean HAS_TWINS = Boolean.getBoolean("stories.twins");

    @Test
    void noActorFaresWorseThanBehindAGroupRouter() {
        long seed = Long.getLong("stories.seed", 1);
        int atOnce = Integer.getInteger("stories.at-once", AT_ONCE);
        List<Story> stories = chosen(seed);
        System.out.println("stories.seed=" + seed);
        Stage.warmUp();

        List<Outcome> failed = new ArrayList<>();
        Map<Integer, Double> lostPoints = new TreeMap<>();
        for (int from = 0; from < stories.size(); from += atOnce) {
            List<Story> some = stories.subList(from, Math.min(from + atOnce, stories.size()));
            for (Outcome outcome : Stage.play(some, Duration.ofSeconds(5))) {
                lostPoints.put(outcome.story().number(), outcome.lostPoints());
                if (!outcome.faults().isEmpty()) {
                    failed.add(outcome);
                    System.out.println(outcome.timeline() + "failed " + outcome);
                }
            }
        }

        failed.sort(Comparator.comparing(outcome -> outcome.story().number()));
        List<String> unequal = unequalTwins(lostPoints);
        String summary = summary(seed, stories, failed)
                + (HAS_TWINS ? "\nsummary: handle and router lose over two points apart in " + unequal : "");
        System.out.println(summary);
        assertThat(failed).withFailMessage(() -> summary).isEmpty();
        assertThat(unequal).withFailMessage(() -> summary).isEmpty();
    }

    private static List<String> unequalTwins(Map<Integer, Double> lostPoints) {
        List<String> unequal = new ArrayList<>();
        lostPoints.forEach((number, ofRouter) -> {
            Double ofHandle = lostPoints.get(number + MOST_DRAWN);
            if (ofHandle != null && Math.abs(ofHandle - ofRouter) > 2) {
                unequal.add("%d (%.0f %% and %.0f %%)".formatted(number, ofHandle, ofRouter));
            }
        });
        return unequal;
    }

    /** The longest come first, since stories that play together take as long as the longest of them. */
    private static List<Story> chosen(long seed) {
        Integer only = Integer.getInteger("story");
        Pattern wanted = Pattern.compile(System.getProperty("stories.with", ""));
        List<Story> stories = (only == null ? IntStream.range(0, MOST_DRAWN) : IntStream.of(only))
                .mapToObj(number -> StoryDraw.of(seed, number))
                .filter(story -> wanted.matcher(story.toString()).find() && (!HAS_TWINS || story.suitsAHandle()))
                .limit(Integer.getInteger("stories", AT_ONCE))
                .flatMap(story -> HAS_TWINS
                        ? Stream.of(
                                story.behind(Caller.ROUTER, story.number()),
                                story.behind(Caller.HANDLE, story.number() + MOST_DRAWN))
                        : Stream.of(story))
                .sorted(Comparator.comparing(story -> -story.load().seconds()))
                .toList();
        assertThat(stories).as("stories with %s", wanted).isNotEmpty();
        return stories;
    }

    /** A line for the losses without trouble, one for the late stories, and one for each other fault that occurred. */
    private static String summary(long seed, List<Story> played, List<Outcome> failed) {
        long untroubled =
                played.stream().filter(story -> story.trouble() == Trouble.NONE).count();
        List<String> losing = failed.stream()
                .filter(outcome -> outcome.has(Fault.LOST_WITHOUT_TROUBLE))
                .map(outcome -> outcome.story().number() + " (" + outcome.losses() + ")")
                .toList();
        List<String> late = failed.stream()
                .filter(outcome -> outcome.has(Fault.LATE))
                .map(outcome -> outcome.story().number() + " (" + outcome.lateness() + ")")
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add("summary: %d of %d stories without trouble of seed %d lost a message: %s"
                .formatted(losing.size(), untroubled, seed, losing));
        lines.add("summary: %d of %d stories of seed %d are over five points later than their control: %s"
                .formatted(late.size(), played.size(), seed, late));
        for (Fault fault : Fault.values()) {
            List<Integer> numbers = failed.stream()
                    .filter(outcome -> outcome.has(fault))
                    .map(outcome -> outcome.story().number())
                    .toList();
            if (fault != Fault.LATE && fault != Fault.LOST_WITHOUT_TROUBLE && !numbers.isEmpty()) {
                lines.add("summary: %d with %s: %s".formatted(numbers.size(), fault, numbers));
            }
        }
        return String.join("\n", lines);
    }
}
