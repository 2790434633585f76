package io.swell.outages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays drawn outages behind Swell and behind a group router. CONTRIBUTING.md lists the properties that choose them. */
class DrawnOutagesTest {

    private static final int MOST_DRAWN = 10_000;

    /** One of its outages has found large replies that were lost without a word. */
    private static final long USUAL_SEED = 307_278_266;

    /** Between the first stages, so that their JVMs do not all start at once. */
    private static final Duration STAGGER = Duration.ofSeconds(8);

    @TempDir
    private Path temporary;

    @Test
    void noRouterStopsLongerOrLosesMoreThanAGroupRouter() throws IOException, InterruptedException {
        long seed = Long.getLong("stories.seed", USUAL_SEED);
        Pattern wanted = Pattern.compile(System.getProperty("outages.with", ""));
        System.out.println("stories.seed=" + seed);
        List<Outage> outages = IntStream.range(0, MOST_DRAWN)
                .mapToObj(number -> Outage.draw(seed, number))
                .filter(outage -> wanted.matcher("outage " + outage.number() + ": " + outage)
                        .find())
                .limit(Integer.getInteger("outages", 7))
                .toList();
        assertThat(outages).as("outages with %s", wanted).isNotEmpty();

        ClassArchive archive = new ClassArchive(temporary);
        try (Stage stage = new Stage(seed, outages.get(0), temporary, archive::writing)) {
            stage.rehearse();
        }
        List<Result> results = new ArrayList<>();
        List<String> unplayed = new ArrayList<>();
        int atOnce = Integer.getInteger("outages.at-once", 2);
        ExecutorService stages = Executors.newFixedThreadPool(atOnce);
        try {
            Map<Outage, Future<List<Result>>> plays = new LinkedHashMap<>();
            for (Outage outage : outages) {
                plays.put(outage, stages.submit(() -> play(seed, outage, archive)));
                Thread.sleep(plays.size() < atOnce ? STAGGER.toMillis() : 0);
            }
            for (var play : plays.entrySet()) {
                try {
                    results.addAll(play.getValue().get());
                } catch (ExecutionException e) {
                    unplayed.add("outage " + play.getKey().number() + ": " + play.getKey() + ": " + e.getCause());
                }
            }
        } finally {
            stages.shutdownNow();
        }

        summarize(results, seed);
        unplayed.forEach(why -> System.out.println("not played: " + why));
        assertThat(results.stream().filter(Result::hasNewFlaw)).isEmpty();
        assertThat(unplayed).isEmpty();
    }

    private static List<Result> play(long seed, Outage outage, ClassArchive archive)
            throws IOException, InterruptedException, ExecutionException {
        Path logs = Files.createDirectories(Path.of(System.getProperty("tests.logs", "target/test-logs")));
        Path folder = Files.createTempDirectory(logs.toAbsolutePath(), "outage-" + outage.number() + "-");
        try (Stage stage = new Stage(seed, outage, folder, archive::reading)) {
            List<Result> results = stage.play();
            results.forEach(System.out::println);
            return results;
        }
    }

    /** Prints the stories of each kind of flaw, by the faults of their outages. */
    private static void summarize(List<Result> results, long seed) {
        Map<String, List<Integer>> kinds = new TreeMap<>();
        for (Result result : results) {
            String faults = result.outage().blows().stream()
                    .map(it -> it.fault() + (it.fault() == Outage.Fault.REPLACEMENT ? "" : " at the " + it.victim()))
                    .collect(Collectors.joining(" and "))
                    .toLowerCase(Locale.ROOT);
            result.flaws()
                    .forEach(flaw -> kinds.computeIfAbsent(
                                    flaw + (result.isKnown(flaw) ? " (known)" : "") + " after " + faults,
                                    any -> new ArrayList<>())
                            .add(result.load().story()));
        }
        kinds.forEach((kind, stories) -> System.out.println("kind: " + kind + ": stories " + stories));
        System.out.printf(
                "summary: %d of %d stories of seed %d are worse than their control%n",
                results.stream().filter(it -> !it.flaws().isEmpty()).count(), results.size(), seed);
    }
}
