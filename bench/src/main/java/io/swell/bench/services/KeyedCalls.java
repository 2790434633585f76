package io.swell.bench.services;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.services.KeyedLoad.Answer;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Benchmarks routing by key: calls with 1,000 keys from two JVMs, which also run the ten replicas. */
public final class KeyedCalls implements Bench {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int REPLICAS = 10;

    /** Two ongoing requests per replica: the autoscaler's default target. */
    private static final double PER_SECOND = 2 * REPLICAS * 1_000.0 / KeyedLoad.WORK_MILLIS;

    private static final String COMMON = "handler = " + CountingSearch.class.getName() + ", resources.cpu = 0.01, ";
    private static final String DEPLOYMENTS = "swell.deployments.search { " + COMMON + "replicas = 1 }";
    private static final String AUTOSCALED =
            "autoscaling { min-replicas = 11, max-replicas = 30, look-back-period = 5s, upscale-delay = 3s }";

    @Override
    public String question() {
        return "do keys stay with their replicas? cache hits, one more replica, and half of the load on one key";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        int seconds = call.quick() ? 8 : 30;
        int port = BenchNode.freePort();
        try (ChildJvm first = ServiceNode.start("first", port, port, "search", DEPLOYMENTS);
                ChildJvm second = ServiceNode.start("second", BenchNode.freePort(), port, "search", DEPLOYMENTS)) {
            List<ChildJvm> both = List.of(first, second);
            Rig.await("the second node to join", () -> running(second) == 1);
            Rig.sleep(Duration.ofSeconds(2)); // until the controller knows its host
            apply(first, "replicas = " + REPLICAS);
            Rig.await("all replicas", () -> running(second) == REPLICAS);
            List<String> before = replicasOfKeys(first);
            double disputed = percentDifferent(before, replicasOfKeys(second));
            load(both, PER_SECOND, 0, 5);
            List<Answer> even = load(both, PER_SECOND, 0, seconds);
            List<Answer> hot = load(both, PER_SECOND, 0.5, seconds);

            apply(first, "replicas = " + (REPLICAS + 1));
            Rig.await("one more replica", () -> running(first) == REPLICAS + 1);
            Rig.sleep(Duration.ofSeconds(2)); // until the handles know it
            double moved = percentDifferent(before, replicasOfKeys(second));

            apply(first, AUTOSCALED);
            load(both, 1.5 * PER_SECOND, 0.5, 15);
            both.forEach(ChildJvm::requireCleanLog);

            TextTable table =
                    new TextTable("", ">calls", ">key loaded, %", ">busiest / mean", ">other keys: mean ms", ">p99 ms");
            row(table, "even", even);
            row(table, "half on one key", hot);
            return new BenchReport("keys")
                    .table(table)
                    .must(Must.atMost("keys that the two callers send to different replicas", "%", 0, disputed))
                    .must(Must.atLeast("calls that find their key loaded", "%", 95, percentLoaded(even)))
                    .must(Must.atMost("keys moved by one more replica", "%", 15, moved))
                    .must(Must.atMost("hot key: busiest replica", "times the mean", 1.5, busiest(hot)))
                    .must(Must.atMost("hot key: other keys take", "times as long", 1.1, mean(hot) / mean(even)))
                    .must(Must.atLeast("hot key: after 15 s of a load for 15", "replicas", 14, running(first)));
        }
    }

    private static List<Answer> load(List<ChildJvm> callers, double perSecond, double hotShare, int seconds) {
        Map<String, ?> load = Map.of(
                "deployment",
                "search",
                "perSecond",
                perSecond / callers.size(),
                "hotShare",
                hotShare,
                "seconds",
                seconds);
        callers.forEach(caller -> caller.ask("load", load));
        List<Answer> answers = new ArrayList<>();
        callers.forEach(caller -> answers.addAll(answers(caller, Answer[].class)));
        return answers;
    }

    private static List<String> replicasOfKeys(ChildJvm caller) {
        caller.ask("probe", Map.of("deployment", "search", "keys", KeyedLoad.KEYS));
        return answers(caller, String[].class);
    }

    private static <T> List<T> answers(ChildJvm caller, Class<T[]> type) {
        return List.of(JSON.convertValue(caller.ask("answers").get("answers"), type));
    }

    private static void apply(ChildJvm node, String config) {
        node.ask("apply", Map.of("deployment", "search", "config", COMMON + config));
    }

    private static int running(ChildJvm node) {
        return node.ask("running").get("running").asInt();
    }

    private static void row(TextTable table, String title, List<Answer> answers) {
        List<Double> millis = millisOfOtherKeys(answers);
        table.row(
                title,
                answers.size(),
                String.format(Locale.ROOT, "%.1f", percentLoaded(answers)),
                String.format(Locale.ROOT, "%.2f", busiest(answers)),
                Math.round(mean(answers)),
                Math.round(millis.get(millis.size() * 99 / 100)));
    }

    private static double percentDifferent(List<String> some, List<String> others) {
        long different = IntStream.range(0, some.size())
                .filter(key -> !some.get(key).equals(others.get(key)))
                .count();
        return 100.0 * different / some.size();
    }

    private static double percentLoaded(List<Answer> answers) {
        return 100.0 * answers.stream().filter(Answer::wasLoaded).count() / answers.size();
    }

    private static double busiest(List<Answer> answers) {
        Map<String, Long> calls = answers.stream().collect(groupingBy(Answer::replica, counting()));
        return (double) Collections.max(calls.values()) * REPLICAS / answers.size();
    }

    private static double mean(List<Answer> answers) {
        return millisOfOtherKeys(answers).stream()
                .mapToDouble(millis -> millis)
                .average()
                .orElse(Double.NaN);
    }

    /** In ascending order. */
    private static List<Double> millisOfOtherKeys(List<Answer> answers) {
        return answers.stream()
                .filter(answer -> !answer.isHot())
                .map(Answer::millis)
                .sorted()
                .toList();
    }
}
