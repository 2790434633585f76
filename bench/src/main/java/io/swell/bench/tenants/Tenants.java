package io.swell.bench.tenants;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.OtherVersion;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures what thousands of small deployments cost in real JVMs, and what remains of those that were removed. */
public final class Tenants implements Bench {

    /** Idle threads end after a minute. */
    private static final Duration REST = Duration.ofSeconds(70);

    private static final int MOST_THREADS = 500;

    /** For ten times the deployments. */
    private static final int MOST_GROWTH = 12;

    /** Tenants in one command to the callers, which must be answered within two minutes. */
    private static final int VISITS = 100;

    /** The controller keeps an empty key for a removed deployment, and a running one takes about 60 kB. */
    private static final int MOST_BYTES_PER_TENANT = 1_000;

    private enum Figure {
        START("CPU to start, s"),
        BUSY("CPU under load, ms a second"),
        IDLE("idle CPU, ms a second"),
        HEAP("live heap, MB"),
        THREADS("most threads of a node"),
        APPLY("median apply, ms"),
        FIRST_CALL("median first call after it, ms"),
        COLLECTIONS("forced full collections"),
        WARNINGS("warnings about capacity"),
        SCRAPE("scrape of the first node, kB"),
        CALLS("calls"),
        FAILED("failed calls");

        final String label;

        Figure(String label) {
            this.label = label;
        }
    }

    private record Run(String name, Map<Figure, Double> figures) {
        void put(Figure figure, Number value) {
            figures.put(figure, value.doubleValue());
        }

        double get(Figure figure) {
            return Objects.requireNonNull(figures.get(figure));
        }
    }

    private final BenchReport report = new BenchReport("tenants");
    private final List<Run> runs = new ArrayList<>();

    @Override
    public String question() {
        return "what do 10,000 small deployments cost in real JVMs, and what remains of those that are removed?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        int deployments = call.number("--deployments", call.quick() ? 1_000 : 10_000);
        BenchFailure.unless(deployments >= 200, "--deployments must be at least 200, was: " + deployments);
        Optional<Run> small = call.includes("small") ? Optional.of(judged(deployments / 10, call)) : Optional.empty();
        Optional<Run> large = call.includes("large") ? Optional.of(judged(deployments, call)) : Optional.empty();
        Optional<Run> other = call.file("--beside")
                .map(checkout -> measure("other version", deployments, OtherVersion.options(checkout), call));
        if (large.isPresent() && small.isPresent()) {
            for (Figure figure : List.of(Figure.START, Figure.HEAP, Figure.APPLY)) {
                report.must(Must.atMost(
                        figure.label + ", with ten times the deployments",
                        "times",
                        MOST_GROWTH,
                        large.get().get(figure) / small.get().get(figure)));
            }
        }
        if (large.isPresent() && other.isPresent()) {
            report.must(Must.atMost(
                    "idle CPU, beside the other version",
                    "times",
                    OtherVersion.TOLERANCE,
                    large.get().get(Figure.IDLE) / other.get().get(Figure.IDLE)));
        }
        if (!runs.isEmpty()) {
            addTable();
        }
        if (call.includes("turnover")) {
            turnOver(deployments);
        } else {
            BenchFailure.unless(!runs.isEmpty(), "--only must name small, large or turnover");
        }
        return report;
    }

    private Run judged(int deployments, BenchMain.Call call) {
        Run run = measure(deployments + " deployments", deployments, List.of(), call);
        report.must(Must.never("failed calls, " + run.name(), (long) run.get(Figure.FAILED)))
                .must(Must.atMost("threads of a node, " + run.name(), "", MOST_THREADS, run.get(Figure.THREADS))
                        .promised())
                .must(Must.atMost("warnings about capacity, " + run.name(), "", 0, run.get(Figure.WARNINGS)));
        return run;
    }

    private Run measure(String name, int deployments, List<String> version, BenchMain.Call call) {
        Run run = new Run(name, new EnumMap<>(Figure.class));
        try (TenantCluster cluster = new TenantCluster()) {
            System.out.println(name + ": start");
            cluster.start(deployments, version);
            run.put(Figure.START, cluster.cpuSeconds());
            System.out.println(name + ": load");
            run.put(
                    Figure.BUSY,
                    cluster.cpuMillisPerSecond(() ->
                            cluster.callers().ask("load", Map.of("seconds", call.quick() ? 25 : 45))));
            JsonNode results = results(cluster);
            run.put(Figure.CALLS, results.get("calls").asInt());
            run.put(Figure.FAILED, results.get("failed").asInt());
            run.put(Figure.APPLY, results.get("applyMillis").asDouble());
            run.put(Figure.FIRST_CALL, results.get("firstCallMillis").asDouble());
            System.out.println(name + ": rest");
            Rig.sleep(call.quick() ? Duration.ofSeconds(10) : REST);
            System.out.println(name + ": idle");
            run.put(Figure.IDLE, cluster.cpuMillisPerSecond(() -> Rig.sleep(Duration.ofSeconds(20))));
            run.put(Figure.THREADS, cluster.each("use", "mostThreads").max().orElseThrow());
            run.put(Figure.COLLECTIONS, cluster.each("use", "forcedCollections").sum());
            run.put(Figure.WARNINGS, cluster.capacityWarnings());
            cluster.requireCleanLogs();
            run.put(Figure.HEAP, cluster.each("heap", "bytes").sum() / 1e6);
            run.put(Figure.SCRAPE, cluster.callers().ask("scrape").get("bytes").asLong() / 1e3);
        }
        runs.add(run);
        return run;
    }

    private JsonNode results(TenantCluster cluster) {
        JsonNode results = cluster.callers().ask("results");
        if (results.get("failed").asInt() > 0) {
            report.line("first failure: " + results.get("firstFailure").asText());
        }
        return results;
    }

    private void addTable() {
        TextTable table = new TextTable(Stream.concat(
                        Stream.of("three JVMs together"), runs.stream().map(run -> ">" + run.name()))
                .toArray(String[]::new));
        for (Figure figure : Figure.values()) {
            table.row(Stream.concat(
                            Stream.of(figure.label),
                            runs.stream().map(run -> String.format(Locale.ROOT, "%,.0f", run.get(figure))))
                    .toArray());
        }
        report.table(table);
        for (Run run : runs) {
            Map<String, Object> json = report.variant(run.name());
            run.figures().forEach((figure, value) -> json.put(figure.label, value));
        }
    }

    /**
     * Few deployments stay, so that their growing history hides no leak. The first round also fills caches of a fixed size, such as Akka's
     * of actor refs, so the slope of the second is judged.
     */
    private void turnOver(int round) {
        try (TenantCluster cluster = new TenantCluster()) {
            cluster.start(20, List.of());
            long heapAtStart = cluster.each("heap", "bytes").sum();
            visitAndRest(cluster, round);
            long heap = cluster.each("heap", "bytes").sum();
            long threads = cluster.each("use", "threads").sum();
            JsonNode results = visitAndRest(cluster, round);
            long heapAfter = cluster.each("heap", "bytes").sum();
            long threadsAfter = cluster.each("use", "threads").sum();
            cluster.requireCleanLogs();
            report.line("")
                    .line(String.format(
                            Locale.ROOT,
                            "Two rounds of %,d tenants came and went. Live heap: %.1f, %.1f and %.1f MB. Threads after each: %d and %d.",
                            round,
                            heapAtStart / 1e6,
                            heap / 1e6,
                            heapAfter / 1e6,
                            threads,
                            threadsAfter))
                    .must(Must.never(
                            "failed calls of tenants that come and go",
                            results.get("failed").asLong()))
                    .must(Must.atMost("threads of a node meanwhile", "", MOST_THREADS, (double)
                                    cluster.each("use", "mostThreads").max().orElseThrow())
                            .promised())
                    .must(Must.atMost(
                                    "heap that a removed tenant leaves",
                                    "bytes",
                                    MOST_BYTES_PER_TENANT,
                                    (double) (heapAfter - heap) / round)
                            .promised())
                    .must(Must.atMost("growth of the threads", "%", 10, 100.0 * (threadsAfter - threads) / threads)
                            .promised());
        }
    }

    private JsonNode visitAndRest(TenantCluster cluster, int tenants) {
        System.out.println(tenants + " tenants come and go");
        for (int left = tenants; left > 0; left -= VISITS) {
            cluster.callers().ask("visit", Map.of("tenants", Math.min(left, VISITS)));
        }
        JsonNode results = results(cluster);
        Rig.sleep(REST);
        return results;
    }
}
