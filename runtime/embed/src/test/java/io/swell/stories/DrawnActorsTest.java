package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.stories.Story.Caller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private static final int FEWEST_AT_ONCE = 12;

    private static final int MOST_DRAWN = 100_000;

    /** Whether each story plays behind a router and behind a handle. */
    private static final boolean HAS_TWINS = Boolean.getBoolean("stories.twins");

    private static final boolean IS_FIXED = Boolean.getBoolean("stories.fixed");

    /** How often a story is played again because the machine was overloaded. Its last outcome counts. */
    private static final int MOST_REPEATS = Integer.getInteger("stories.repeats", 2);

    /** Falls after an overload, so that a slow machine takes longer instead of showing faults that are its own. */
    private int atOnce = Integer.getInteger("stories.at-once", AT_ONCE);

    @Test
    void noActorFaresWorseThanBehindAGroupRouter() throws IOException {
        long seed = Long.getLong("stories.seed", 1);
        List<Story> open = chosen(seed);
        System.out.println("stories.seed=" + seed);
        Stage.warmUp();

        Map<Integer, Outcome> outcomes = new TreeMap<>();
        int repeats = 0;
        for (int round = 0; round <= MOST_REPEATS && !open.isEmpty(); round++) {
            if (round > 0) {
                repeats += open.size();
                System.out.println("the machine was overloaded; repeating "
                        + open.stream().map(Story::number).toList());
            }
            List<Outcome> played = play(open);
            played.forEach(outcome -> outcomes.put(outcome.story().number(), outcome));
            open = played.stream()
                    .filter(Outcome::needsRepeat)
                    .map(Outcome::story)
                    .toList();
        }

        Summary summary = new Summary(seed, List.copyOf(outcomes.values()), repeats);
        List<String> unequal = unequalTwins(outcomes);
        String text = String.join("\n", summary.lines())
                + (HAS_TWINS ? "\nsummary: handle and router lose over two points apart in " + unequal : "");
        System.out.println(text);
        String file = System.getProperty("stories.summary");
        if (file != null) {
            Files.writeString(Path.of(file), text + "\n");
        }
        assertThat(summary.unlisted()).withFailMessage(() -> text).isEmpty();
        assertThat(unequal).withFailMessage(() -> text).isEmpty();
    }

    private List<Outcome> play(List<Story> stories) {
        List<Outcome> outcomes = new ArrayList<>();
        while (outcomes.size() < stories.size()) {
            List<Story> some = stories.subList(outcomes.size(), Math.min(outcomes.size() + atOnce, stories.size()));
            List<Outcome> played = Stage.play(some, Duration.ofSeconds(5));
            if (atOnce > FEWEST_AT_ONCE
                    && played.stream().anyMatch(it -> it.delays().showOverload())) {
                atOnce = Math.max(FEWEST_AT_ONCE, atOnce / 2);
            }
            for (Outcome outcome : played) {
                outcomes.add(outcome);
                if (!outcome.faults().isEmpty()) {
                    System.out.println(outcome.timeline() + "failed " + outcome);
                } else if (outcome.story().kind().hasDatabase()
                        || outcome.story().kind().work().writesBatches()) {
                    // Its calls at once and its mean wait are shown, not judged.
                    System.out.println("passed " + outcome);
                }
            }
        }
        return outcomes;
    }

    private static List<String> unequalTwins(Map<Integer, Outcome> outcomes) {
        List<String> unequal = new ArrayList<>();
        outcomes.forEach((number, router) -> {
            Outcome handle = outcomes.get(number + MOST_DRAWN);
            if (handle != null
                    && (Outcome.losesMore(handle.swell(), router.swell())
                            || Outcome.losesMore(router.swell(), handle.swell()))) {
                unequal.add("%d (%.0f %% and %.0f %%)".formatted(number, handle.lostPoints(), router.lostPoints()));
            }
        });
        return unequal;
    }

    /** The longest come first, since stories that play together take as long as the longest of them. */
    private static List<Story> chosen(long seed) {
        List<Integer> only = Stage.named();
        Pattern wanted = Pattern.compile(System.getProperty("stories.with", ""));
        List<Story> stories = (only.isEmpty() ? IntStream.range(0, MOST_DRAWN).boxed() : only.stream())
                .map(number -> StoryDraw.of(seed, number))
                .filter(story -> wanted.matcher(story.toString()).find() && (!HAS_TWINS || story.suitsAHandle()))
                .limit(only.isEmpty() ? Integer.getInteger("stories", AT_ONCE) : only.size())
                .map(story -> IS_FIXED ? story.fixed() : story)
                .flatMap(story -> HAS_TWINS
                        ? Stream.of(
                                story.behind(Caller.ROUTER, story.number()),
                                story.behind(Caller.HANDLE, story.number() + MOST_DRAWN))
                        : Stream.of(story))
                .sorted(Comparator.comparingDouble(story -> -story.load().seconds()))
                .toList();
        assertThat(stories).as("stories with %s", wanted).isNotEmpty();
        return stories;
    }
}
