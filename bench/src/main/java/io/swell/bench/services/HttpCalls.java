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
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Benchmarks the HTTP port with wrk, beside the same handler behind Akka HTTP alone. Each has a JVM, and they take turns. Then it
 * posts bodies of 1 MB to a replica on another node, and to a plain Netty server that forwards them to a second JVM.
 */
public final class HttpCalls implements Bench {

    private static final double LEAST_SHARE = 0.7;

    private static final List<Integer> CONNECTIONS = List.of(64, 1_000);
    private static final int CONNECTIONS_FOR_BODIES = 8;
    private static final int HEAP_MEBIBYTES = 512;

    private static final String SMALL_JSON = """
            wrk.headers["Content-Type"] = "application/json"
            wrk.body = '{"language": "en", "text": "the tide comes in and the tide goes out"}'
            """;

    private static final String LARGE_BODY = """
            wrk.headers["Content-Type"] = "application/octet-stream"
            wrk.headers["Accept"] = "application/octet-stream"
            wrk.body = string.rep("0123456789", 100000)
            """;

    private static final String SCRIPT = """
            wrk.method = "POST"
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
        return "how many calls over HTTP does a node answer, beside the same handler behind plain Akka HTTP, and for bodies of 1 MB behind plain Netty? Needs wrk";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        try {
            Path script = Files.createTempFile("swell-bench-", ".lua");
            try {
                BenchReport report = new BenchReport("http");
                if (call.includes("json")) {
                    Files.writeString(script, SMALL_JSON + SCRIPT);
                    smallJson(report, script, call.quick());
                }
                if (call.includes("bodies")) {
                    largeBodies(report, Files.writeString(script, LARGE_BODY + SCRIPT), call.quick());
                }
                return report;
            } finally {
                Files.delete(script);
            }
        } catch (IOException e) {
            throw new BenchFailure("cannot run wrk (Debian: wrk): " + e.getMessage(), e);
        }
    }

    private static void smallJson(BenchReport report, Path script, boolean isQuick) throws IOException {
        try (ChildJvm plain = ChildJvm.start("plain", HttpNode.class, HEAP_MEBIBYTES, "plain");
                ChildJvm swell = ChildJvm.start("swell", HttpNode.class, HEAP_MEBIBYTES, "swell")) {
            compare(report, plain, swell, script, isQuick);
            swell.requireCleanLog();
        }
    }

    private static void largeBodies(BenchReport report, Path script, boolean isQuick) throws IOException {
        try (ChildJvm plainBack = bodyNode("plain-back", "plain");
                ChildJvm plain = bodyNode("plain", "plain", port(plainBack));
                ChildJvm swellBack = bodyNode("swell-back", "swell");
                ChildJvm swell = bodyNode("swell", "swell", port(swellBack))) {
            for (ChildJvm node : List.of(plain, swell)) {
                String url = url(node, "bodies");
                warmUp(node, script, List.of(url + "length", url + "echo"), CONNECTIONS_FOR_BODIES, isQuick);
            }
            TextTable table = newTable();
            for (String method : List.of("length", "echo")) {
                String what = method.equals("echo") ? ", 1 MB in and out" : ", 1 MB in";
                List<Variant> variants = List.of(
                        new Variant("plain Netty" + what, url(plain, "bodies") + method),
                        new Variant("Swell" + what, url(swell, "bodies") + method));
                measure(variants, script, CONNECTIONS_FOR_BODIES, isQuick);
                addRows(report, table, variants, CONNECTIONS_FOR_BODIES, OptionalDouble.empty());
            }
            report.table(table);
            swell.requireCleanLog();
        }
    }

    private static ChildJvm bodyNode(String name, String... arguments) {
        return ChildJvm.start(name, BodyNode.class, HEAP_MEBIBYTES, arguments);
    }

    private static String port(ChildJvm node) {
        return node.ask("port").get("port").asText();
    }

    private static String url(ChildJvm node, String deployment) {
        return "http://127.0.0.1:" + port(node) + "/" + deployment + "/";
    }

    private static void compare(
            BenchReport report, ChildJvm plainNode, ChildJvm swellNode, Path script, boolean isQuick)
            throws IOException {
        String plain = url(plainNode, "words");
        String swell = url(swellNode, "words");
        warmUp(plainNode, script, List.of(plain + "blocking"), CONNECTIONS.getFirst(), isQuick);
        warmUp(swellNode, script, List.of(swell + "blocking", swell + "async"), CONNECTIONS.getFirst(), isQuick);
        TextTable table = newTable();
        for (int connections : CONNECTIONS) {
            List<Variant> variants = List.of(
                    new Variant("plain Akka HTTP", plain + "blocking"),
                    new Variant("Swell, blocking method", swell + "blocking"),
                    new Variant("Swell, async method", swell + "async"));
            measure(variants, script, connections, isQuick);
            addRows(report, table, variants, connections, OptionalDouble.of(LEAST_SHARE));
        }
        report.table(table);
    }

    private static TextTable newTable() {
        return new TextTable(">connections", "server", ">calls/s", ">of the first", ">p99 ms", ">failed");
    }

    private static void measure(List<Variant> variants, Path script, int connections, boolean isQuick)
            throws IOException {
        for (int i = 0; i < (isQuick ? 1 : 5); i++) {
            for (Variant variant : variants) {
                Round round = wrk(script, variant.url(), connections, 3);
                variant.perSecond().add(round.perSecond());
                variant.p99Millis().add(round.p99Millis());
                variant.failed().add(round.failed());
            }
        }
    }

    /** @param variants the first is the one that the others are compared with */
    private static void addRows(
            BenchReport report, TextTable table, List<Variant> variants, int connections, OptionalDouble leastShare) {
        Variant reference = variants.getFirst();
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
                leastShare.ifPresent(least -> report.must(Must.atLeast(what, "of the first", least, share.median())));
                report.must(Must.never(what + ", failed calls", variant.allFailed()));
            }
        }
    }

    /** Calls until the JVM spends less than a twentieth of the time compiling. */
    private static void warmUp(ChildJvm node, Path script, List<String> urls, int connections, boolean isQuick)
            throws IOException {
        JsonNode before = node.ask("mark");
        for (int i = 0; i < (isQuick ? 3 : 20); i++) {
            for (String url : urls) {
                wrk(script, url, connections, 6 / urls.size());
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
