package io.swell.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigUtil;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.worker.TroubledNode;
import io.swell.cli.text.TextTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Benchmarks calls under faults: nodes that die, handlers that fail, overload, and a slow replica. */
enum TroubledCalls implements Bench {
    KILLS("do calls survive kill -9 of a node? failed calls with and without idempotent"),
    FAILURES("do retries multiply the load? requests at the replicas when every call fails"),
    OVERLOAD("does an overload end with the load? twice the capacity, from callers that retry"),
    HEDGING("what helps against a slow replica? p99 with hedging and with outliers avoided");

    private static final int HEAP_MEBIBYTES = 256;

    private final String question;

    TroubledCalls(String question) {
        this.question = question;
    }

    @Override
    public String question() {
        return question;
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        return switch (this) {
            case KILLS -> kills(call.quick() ? 2 : 20);
            case FAILURES -> failures(call.quick() ? 10 : 20);
            case OVERLOAD -> overload(call.quick() ? 15 : 120);
            case HEDGING -> hedging(call.quick() ? 15 : 40);
        };
    }

    private static BenchReport kills(int kills) {
        try {
            Path journal = Files.createTempFile("swell-bench-journal-", ".txt");
            try {
                return kills(kills, journal);
            } finally {
                Files.delete(journal);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each node has room for one replica of each deployment. */
    private static BenchReport kills(int kills, Path journal) throws IOException {
        String config = """
                swell.replica-host.resources { a = 1, b = 1 }
                swell.deployment-defaults { replicas = 2, max-ongoing-requests = 20, handler-config.millis = 50 }
                swell.deployments.idempotent { resources.a = 1, idempotent = true }
                swell.deployments.other { resources.b = 1, handler-config.journal = %s }
                """.formatted(ConfigUtil.quoteString(journal.toString()));
        int port = BenchNode.freePort();
        try (ChildJvm caller = node("caller", port, port, config)) {
            List<Called> both = List.of(new Called(caller, "idempotent"), new Called(caller, "other"));
            both.forEach(called -> called.start(1, 100, 0));
            for (int kill = 1; kill <= kills; kill++) {
                int processes = 1 + kill;
                try (ChildJvm victim = node("victim", BenchNode.freePort(), port, config)) {
                    both.forEach(called -> called.await("processes", processes));
                    Rig.sleep(Duration.ofSeconds(1));
                    victim.kill();
                }
            }
            List<Figures> figures = both.stream().map(Called::finish).toList();
            BenchFailure.unless(figures.get(1).failed() > 0, "the killed nodes had no requests");
            List<String> begun = Files.readAllLines(journal);
            return report("kills", figures)
                    .line(kills + " nodes killed")
                    .must(Must.never("failed calls, idempotent", figures.get(0).failed()))
                    .must(Must.never(
                            "requests that ran twice, other",
                            begun.size() - Set.copyOf(begun).size()));
        }
    }

    private static BenchReport failures(int seconds) {
        try (ChildJvm node = alone(
                "swell.deployments.failing { replicas = 8, idempotent = true, handler-config.declines = true }")) {
            Called failing = new Called(node, "failing");
            failing.start(8, 500, 0);
            Rig.sleep(Duration.ofSeconds(seconds));
            Figures figures = failing.finish();
            return report("failures", List.of(figures))
                    .must(Must.atMost(
                                    "requests at replicas (1.2 times the calls + 10/s)",
                                    "",
                                    1.2 * figures.calls() + 10 * seconds,
                                    figures.runs())
                            .promised());
        }
    }

    private static BenchReport overload(int seconds) {
        int capacity = 100; // 20 slots, 200 ms
        int retries = 3;
        try (ChildJvm node = alone("""
                swell.handle.request-timeout = 1s
                swell.deployments.shop { replicas = 4, max-ongoing-requests = 5, handler-config.millis = 200 }
                """)) {
            Called shop = new Called(node, "shop");
            shop.start(4, capacity / 2, retries);
            Figures before = shop.during("half the capacity", 5);
            shop.load(2 * capacity, retries);
            Figures overload = shop.during("twice the capacity", seconds);
            shop.load(capacity * 8 / 10, retries);
            Figures recovery = shop.during("80 %, first 10 s", 10);
            Figures after = shop.during("80 %, next 5 s", 5);
            return report("overload", List.of(before, overload, recovery, after))
                    .must(Must.atLeast(
                            "answered in time under overload",
                            "% of capacity",
                            90,
                            100.0 * overload.answered() / seconds / capacity))
                    .must(Must.never("failed calls 10 s later", after.failed()));
        }
    }

    private static BenchReport hedging(int seconds) {
        try (ChildJvm node = alone("""
                swell.deployment-defaults {
                  replicas = 8, idempotent = true, handler-config { millis = 20, first-slower-millis = 1000 }
                }
                swell.deployments {
                  neither { avoid-outliers = false }
                  hedging { avoid-outliers = false, retries.hedge-after = p95 }
                  outliers {}
                  both { retries.hedge-after = p95 }
                }
                """)) {
            List<Called> all = Stream.of("neither", "hedging", "outliers", "both")
                    .map(name -> new Called(node, name))
                    .toList();
            all.forEach(called -> called.start(8, 50, 0));
            Rig.sleep(Duration.ofSeconds(5));
            all.forEach(called -> called.take("warm-up"));
            Rig.sleep(Duration.ofSeconds(seconds));
            List<Figures> figures = all.stream().map(Called::finish).toList();
            Figures hedged = figures.get(1);
            return report("hedging", figures)
                    .must(Must.atMost(
                            "p99 with hedging (half of that without)",
                            "ms",
                            figures.get(0).p99Millis() / 2.0,
                            hedged.p99Millis()))
                    .must(Must.atMost(
                            "more requests with hedging", "%", 5, 100.0 * hedged.runs() / hedged.calls() - 100));
        }
    }

    private static ChildJvm alone(String config) {
        int port = BenchNode.freePort();
        return node("caller", port, port, config);
    }

    private static ChildJvm node(String name, int port, int firstPort, String config) {
        return ChildJvm.start(
                name,
                TroubledNode.class,
                HEAP_MEBIBYTES,
                List.of("-XX:TieredStopAtLevel=1"),
                Integer.toString(port),
                Integer.toString(firstPort),
                config);
    }

    private static BenchReport report(String bench, List<Figures> rows) {
        BenchReport report = new BenchReport(bench);
        TextTable table = new TextTable("", ">calls", ">answered", ">failed", ">p99 ms");
        for (Figures row : rows) {
            table.row(row.title(), row.calls(), row.answered(), row.failed(), row.p99Millis());
            report.variant(row.title())
                    .putAll(Map.of(
                            "calls",
                            row.calls(),
                            "answered",
                            row.answered(),
                            "failed",
                            row.failed(),
                            "p99Millis",
                            row.p99Millis()));
        }
        return report.table(table);
    }

    /** The calls of a period; {@code runs} are the requests that began in the caller's JVM. */
    private record Figures(String title, int calls, int runs, int answered, int failed, int p99Millis) {}

    /** A deployment, and the node that calls it. */
    private record Called(ChildJvm node, String deployment) {

        /** Begins to call once the node has this many replicas. */
        void start(int replicas, int perSecond, int retries) {
            await("replicas", replicas);
            load(perSecond, retries);
        }

        /** Sets the rate of callers, each of which repeats a failed call so many times. */
        void load(int perSecond, int retries) {
            node.ask("load", Map.of("deployment", deployment, "perSecond", perSecond, "retries", retries));
        }

        void await(String figure, int value) {
            Rig.await(
                    figure + " of " + deployment + " to be " + value,
                    () -> node.ask("state", Map.of("deployment", deployment))
                                    .get(figure)
                                    .asInt()
                            == value);
        }

        Figures during(String title, int seconds) {
            Rig.sleep(Duration.ofSeconds(seconds));
            return take(title);
        }

        Figures finish() {
            load(0, 0);
            await("open", 0);
            return take(deployment);
        }

        Figures take(String title) {
            JsonNode taken = node.ask("take", Map.of("deployment", deployment));
            return new Figures(
                    title,
                    taken.get("calls").asInt(),
                    taken.get("runs").asInt(),
                    taken.get("answered").asInt(),
                    taken.get("failed").asInt(),
                    taken.get("p99Millis").asInt());
        }
    }
}
