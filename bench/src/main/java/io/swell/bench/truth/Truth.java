package io.swell.bench.truth;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import io.swell.testsupport.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Loads real JVMs from outside, and compares the callers' clock with Swell's counts, health and named cause. It then follows Swell's advice, and
 * scales ordinary actors. {@code --only} takes ways, troubles, actors and rows, as in {@code webflux,heap,mvc/lock,stashes}.
 */
public final class Truth implements Bench {

    static final int MOST_POINTS = 5;

    static final String LATE = "swell_requests_late_total";
    static final String UNEXPLAINED = "swell_requests_unexplained_total";

    /**
     * The shares are in percent of the requests that were sent.
     *
     * @param hasAlarm whether the deployment is not healthy, or long polls have made Swell want a node
     * @param status at the end of the load; for a healthy load the first that raises an alarm, if any does
     */
    private record Result(
            WayIn way,
            Trouble trouble,
            double byClock,
            double late,
            double unexplained,
            boolean hasAlarm,
            JsonNode status) {

        String cause() {
            return status.path("lateness").path("cause").asText();
        }

        /** Empty if Swell is right. */
        String mistake() {
            if (Math.abs(late + unexplained - byClock) > MOST_POINTS) {
                return "count";
            }
            if (trouble.cause(way).isEmpty()) {
                return hasAlarm ? "false alarm" : "";
            }
            if (!hasAlarm) {
                // So few late requests call for no alarm, but then the row has shown nothing.
                return byClock > MOST_POINTS ? "no alarm" : "load too light";
            }
            return cause().equals(trouble.cause(way)) ? "" : "cause";
        }

        Object[] cells() {
            return new Object[] {
                name(way, trouble),
                percent(byClock),
                percent(late),
                percent(unexplained),
                status.path("health").asText(),
                cause(),
                mistake()
            };
        }
    }

    private record Results(List<Result> counts, List<FollowedAdvice.Row> advice) {}

    @Override
    public String question() {
        return "Does what Swell calls late agree with the caller's clock, and does its advice work?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        List<WayIn> ways = Stream.of(WayIn.values())
                .filter(way -> !chosen(way, call).isEmpty())
                .toList();
        List<Trial> trials = trials(call);
        List<RouteeLoad> loads = routeeLoads(call);
        List<String> brokers = ListenerIncidents.brokers(call);
        boolean needsShop = !ways.isEmpty() || !trials.isEmpty();
        BenchFailure.unless(
                needsShop || !loads.isEmpty() || !brokers.isEmpty(),
                "--only must name ways, troubles, actors or rows, as in webflux,heap,mvc/lock,stashes");
        Results results;
        List<RouteeRow> routees;
        try {
            results = needsShop ? runWays(ways, trials, call) : new Results(List.of(), List.of());
            routees = loads.isEmpty() ? List.of() : RouteeTrial.run(loads);
        } catch (BenchFailure e) {
            throw e;
        } catch (Exception e) {
            throw new BenchFailure(e.toString(), e);
        }
        BenchReport report = new BenchReport("truth");
        TextTable table = new TextTable("row", ">by the clock", ">late", ">unexplained", "health", "cause", "wrong");
        for (Result each : results.counts()) {
            table.row(each.cells());
            report.variant(name(each.way(), each.trouble()))
                    .putAll(Map.of(
                            "clockPercent",
                            each.byClock(),
                            "latePercent",
                            each.late(),
                            "unexplainedPercent",
                            each.unexplained(),
                            "status",
                            each.status()));
        }
        TextTable advice = new TextTable("row", ">by the clock", "advice", "result", "wrong");
        for (FollowedAdvice.Row each : results.advice()) {
            advice.row(each.name(), percent(each.percentLate()), each.advice(), each.result(), each.mistake());
            report.variant(each.name())
                    .putAll(Map.of(
                            "clockPercent", each.percentLate(), "advice", each.advice(), "result", each.result()));
        }
        Stream<String> mistakes = Stream.of(
                        results.counts().stream().map(Result::mistake),
                        results.advice().stream().map(FollowedAdvice.Row::mistake),
                        routees.stream().map(RouteeRow::mistake))
                .flatMap(each -> each);
        if (!results.counts().isEmpty()) {
            report.table(table);
        }
        if (!results.advice().isEmpty()) {
            report.table(advice);
        }
        if (!routees.isEmpty()) {
            RouteeTables.add(routees, report);
        }
        return report.must(Must.never(
                "rows in which Swell is wrong",
                mistakes.filter(each -> !each.isEmpty()).count() + ListenerIncidents.run(brokers, report)));
    }

    private static Results runWays(List<WayIn> ways, List<Trial> trials, BenchMain.Call call) throws Exception {
        ShopBuild build = ShopBuild.of(Path.of(System.getProperty("bench.root"), "bench", "truth"));
        Path logs = Files.createTempDirectory("swell-truth");
        System.err.println("logs: " + logs);
        ExecutorService lanes = Executors.newFixedThreadPool(Math.max(1, call.number("--jvms", 4)));
        PostgresServer database = new PostgresServer(
                PostgresServer.installed().orElseThrow(() -> new BenchFailure("PostgreSQL is not installed")));
        database.start();
        try {
            List<Callable<List<Result>>> runs = new ArrayList<>();
            for (WayIn way : ways) {
                runs.add(() -> {
                    try (ShopPods shop =
                            new ShopPods(build, way, database.url(), Files.createDirectory(logs.resolve(word(way))))) {
                        shop.start(1, ShopPods.HEAP_MIB, Map.of());
                        warmUp(shop);
                        return chosen(way, call).stream()
                                .map(trouble -> play(shop, way, trouble))
                                .toList();
                    } catch (RuntimeException e) {
                        System.err.println(word(way) + " failed: " + e); // the other ways go on for minutes
                        throw e;
                    }
                });
            }
            List<Result> results = new ArrayList<>();
            for (Future<List<Result>> run : lanes.invokeAll(runs)) {
                results.addAll(run.get());
            }
            // One at a time, since these rows must meet the goal.
            List<FollowedAdvice.Row> advice = new ArrayList<>();
            for (Trial trial : trials) {
                FollowedAdvice followed = new FollowedAdvice(build, trial.way(), database.url(), logs);
                advice.add(
                        trial.ailment().isPresent()
                                ? followed.cure(trial.name(), trial.ailment().get())
                                : followed.verdict(trial.name()));
                System.err.println(advice.getLast());
            }
            return new Results(results, advice);
        } finally {
            lanes.shutdownNow();
            database.remove();
        }
    }

    /** @param ailment empty for the trial of the verdict */
    private record Trial(WayIn way, Optional<Ailment> ailment) {

        String kind() {
            return ailment.map(Truth::word).orElse("verdict");
        }

        String name() {
            return word(way) + "/" + kind();
        }
    }

    private static List<Trial> trials(BenchMain.Call call) {
        Stream<Trial> cures = Stream.of(WayIn.values())
                .flatMap(way -> Stream.of(Ailment.values())
                        .filter(each -> each.appliesTo(way))
                        .map(each -> new Trial(way, Optional.of(each))));
        return Stream.concat(cures, Stream.of(new Trial(WayIn.MVC, Optional.empty())))
                .filter(trial -> Stream.of("advice", trial.kind(), trial.name()).anyMatch(call::includes))
                .toList();
    }

    private static List<RouteeLoad> routeeLoads(BenchMain.Call call) {
        return RouteeLoad.all()
                .filter(load -> Stream.of("routees", word(load.routee()), word(load.shape()), load.name())
                        .anyMatch(call::includes))
                .toList();
    }

    private static List<Trouble> chosen(WayIn way, BenchMain.Call call) {
        return Stream.of(Trouble.values())
                .filter(trouble -> trouble.appliesTo(way))
                .filter(trouble ->
                        Stream.of(word(way), word(trouble), name(way, trouble)).anyMatch(call::includes))
                .toList();
    }

    private static void warmUp(ShopPods shop) {
        Trouble.ORDINARY.forEach(each -> shop.sendOne(each.page(), each.millis()));
        shop.send(Trouble.ORDINARY).join();
    }

    private static Result play(ShopPods shop, WayIn way, Trouble trouble) {
        if (trouble == Trouble.HEAP) {
            shop.sendOne("cache", 0);
        }
        String lateMetric = way.hasJobs() ? "swell_jobs_late_total" : LATE;
        double late = shop.count(lateMetric);
        double unexplained = shop.count(UNEXPLAINED);
        int wanted = wantedNodes(shop.status());
        long end = System.nanoTime() + Duration.ofSeconds(Trouble.SECONDS).toNanos();
        CompletableFuture<List<Long>> answers = shop.send(trouble.load(way));
        boolean isHealthy = trouble.cause(way).isEmpty();
        JsonNode status;
        boolean hasAlarm;
        do {
            Rig.sleep(Duration.ofSeconds(2));
            status = shop.status();
            hasAlarm = !status.path("health").asText().equals("healthy")
                    || (trouble == Trouble.POLLS && wantedNodes(status) > wanted);
        } while (isHealthy ? !hasAlarm && !answers.isDone() : System.nanoTime() - end < 0);
        List<Long> delays = answers.join();
        Rig.sleep(Duration.ofSeconds(2)); // for the last reports
        double percent = 100.0 / delays.size();
        Result result = new Result(
                way,
                trouble,
                ShopPods.percentLate(delays),
                percent * (shop.count(lateMetric) - late),
                percent * (shop.count(UNEXPLAINED) - unexplained),
                hasAlarm,
                status);
        System.err.println(
                Arrays.toString(result.cells()) + " " + status.path("detail").asText());
        return result;
    }

    private static int wantedNodes(JsonNode status) {
        return status.path("server").path("wanted").asInt();
    }

    private static String name(WayIn way, Trouble trouble) {
        return word(way) + "/" + word(trouble);
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String percent(double value) {
        return String.format(Locale.ROOT, "%.1f %%", value);
    }
}
