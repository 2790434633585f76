package io.swell.bench.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Samples;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.ChildJvm;
import io.swell.cli.text.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** wrk calls a service over HTTP, and the same handler behind Akka HTTP alone. Each has a JVM, and they take turns. */
public final class HttpCalls implements Bench {

    private static final double LEAST_SHARE = 0.7;
    private static final int HEAP_MEBIBYTES = 512;

    private static final String SCRIPT =
            """
            wrk.method = "POST"
            wrk.headers["Content-Type"] = "application/json"
            wrk.body = '{"language": "en", "text": "the tide comes in and the tide goes out"}'
            done = function(summary, latency)
              local e = summary.errors
              print(string.format("result %d %d %d %d", summary.requests, summary.duration,
                e.connect + e.read + e.write + e.status + e.timeout, latency:percentile(99)))
            end
            """;

    private static final Pattern RESULT = Pattern.compile("result (\\d+) (\\d+) (\\d+) (\\d+)");

    /** @param failed responses with an error's status, broken connections, and timeouts */
    private record Round(double perSecond, long failed, double p99Millis) {}

    private record Variant(String name, String url, Samples perSecond, Samples p99Millis, List<Long> failed) {
        Variant(String name, String url) {
            this(name, url, new Samples(), new Samples(), new ArrayList<>());
        }

        long allFailed() {
            return failed.stream().mapToLong(it -> it).sum();
        }
    }

    @Override
    public String question() {
        return "how many calls over HTTP does a node answer, beside the same handler behind plain Akka HTTP? Needs wrk";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        try (ChildJvm plain = ChildJvm.start("plain", HttpNode.class, HEAP_MEBIBYTES, "plain");
                ChildJvm swell = ChildJvm.start("swell", HttpNode.class, HEAP_MEBIBYTES, "swell")) {
            Path script = Files.writeString(Files.createTempFile("swell-bench-", ".lua"), SCRIPT);
            try {
                BenchReport report = compare(plain, swell, script, call.quick());
                swell.requireCleanLog();
                return report;
            } finally {
                Files.delete(script);
            }
        } catch (IOException e) {
            throw new BenchFailure("cannot run wrk (Debian: wrk): " + e.getMessage(), e);
        }
    }

    private static String url(ChildJvm node) {
        return "http://127.0.0.1:" + node.ask("port").get("port").asInt() + "/words/";
    }

    private static BenchReport compare(ChildJvm plainNode, ChildJvm swellNode, Path script, boolean isQuick)
            throws IOException {
        String plain = url(plainNode);
        String swell = url(swellNode);
        warmUp(plainNode, script, List.of(plain + "blocking"), isQuick);
        warmUp(swellNode, script, List.of(swell + "blocking", swell + "async"), isQuick);
        BenchReport report = new BenchReport("http");
        TextTable table = new TextTable(">connections", "server", ">calls/s", ">of plain", ">p99 ms", ">failed");
        for (int connections : List.of(64, 1_000)) {
            Variant reference = new Variant("plain Akka HTTP", plain + "blocking");
            List<Variant> variants = List.of(
                    reference,
                    new Variant("Swell, blocking method", swell + "blocking"),
                    new Variant("Swell, async method", swell + "async"));
            for (int i = 0; i < (isQuick ? 1 : 5); i++) {
                for (Variant variant : variants) {
                    Round round = wrk(script, variant.url(), connections, 3);
                    variant.perSecond().add(round.perSecond());
                    variant.p99Millis().add(round.p99Millis());
                    variant.failed().add(round.failed());
                }
            }
            for (Variant variant : variants) {
                Samples share = variant.perSecond().dividedBy(reference.perSecond());
                table.row(
                        connections,
                        variant.name(),
                        variant.perSecond().text("%,.0f"),
                        share.text("%.2f"),
                        variant.p99Millis().text("%.0f"),
                        variant.allFailed());
                if (!variant.name().equals(reference.name())) {
                    String what = variant.name() + ", " + connections + " connections";
                    report.must(Must.atLeast(what, "of plain", LEAST_SHARE, share.median()))
                            .must(Must.atMost(what, "failed", 0, (double) variant.allFailed()));
                }
            }
        }
        return report.table(table);
    }

    /** Calls until the JVM spends less than a twentieth of the time compiling. */
    private static void warmUp(ChildJvm node, Path script, List<String> urls, boolean isQuick) throws IOException {
        JsonNode before = node.ask("mark");
        for (int i = 0; i < (isQuick ? 3 : 20); i++) {
            for (String url : urls) {
                wrk(script, url, 64, 6 / urls.size());
            }
            JsonNode after = node.ask("mark");
            if (20 * between(before, after, "compilingNanos") < between(before, after, "nanoTime")) {
                return;
            }
            before = after;
        }
    }

    private static long between(JsonNode before, JsonNode after, String clock) {
        return after.get(clock).asLong() - before.get(clock).asLong();
    }

    private static Round wrk(Path script, String url, int connections, int seconds) throws IOException {
        Process wrk = new ProcessBuilder(
                        "wrk",
                        "-t1",
                        "-c" + connections,
                        "-d" + seconds + "s",
                        "--timeout",
                        "20s",
                        "-s",
                        script.toString(),
                        url)
                .redirectErrorStream(true)
                .start();
        String output = new String(wrk.getInputStream().readAllBytes(), UTF_8);
        Matcher result = RESULT.matcher(output);
        if (!result.find()) {
            throw new BenchFailure("wrk printed no result: " + output);
        }
        return new Round(
                1e6 * Long.parseLong(result.group(1)) / Long.parseLong(result.group(2)),
                Long.parseLong(result.group(3)),
                Long.parseLong(result.group(4)) / 1e3);
    }
}
