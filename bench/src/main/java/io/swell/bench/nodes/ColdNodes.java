package io.swell.bench.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.jvm.OtherVersion;
import io.swell.cli.text.TextTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Calls a new node at zero replicas, rolls it under half load, and adds another under overload. Needs Linux and two idle CPUs. */
public final class ColdNodes implements Bench {

    private static final List<Map.Entry<String, String>> ROWS = List.of(
            Map.entry("firstCallMillis", "first call at zero replicas, ms"),
            Map.entry("callsPerSecond", "half load, calls/s"),
            Map.entry("usualP99Millis", "usual p99, ms"),
            Map.entry("rollingP99Millis", "p99 of 80 s with a roll, ms"),
            Map.entry("slowCalls", "calls over three times the usual p99"),
            Map.entry("overloadPerSecond", "overload, first 10 s of a second node, calls/s"));

    @Override
    public String question() {
        return "Does a new node make calls slower, beside max-warm-up = 0 or another version?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        JsonNode own = measure(List.of(), 0);
        JsonNode other = measure(
                call.file("--beside").map(OtherVersion::options).orElse(List.of("-Dswell.replica-host.max-warm-up=0")),
                own.get("callsPerSecond").asDouble());
        BenchReport report = new BenchReport("warm-up");
        TextTable table =
                new TextTable("", ">this version", call.file("--beside").isPresent() ? ">the other" : ">turned off");
        for (Map.Entry<String, String> row : ROWS) {
            String figure = row.getKey();
            table.row(
                    row.getValue(), own.get(figure).asLong(), other.get(figure).asLong());
            report.variant(figure).putAll(Map.of("own", own.get(figure), "other", other.get(figure)));
        }
        return report.table(table)
                .must(Must.atMost(
                        "slow calls",
                        "",
                        other.get("slowCalls").asDouble() / 10,
                        own.get("slowCalls").asDouble()))
                .must(Must.atMost(
                        "first call",
                        "ms",
                        other.get("firstCallMillis").asDouble() * OtherVersion.TOLERANCE,
                        own.get("firstCallMillis").asDouble()))
                .must(Must.atLeast(
                        "throughput under overload",
                        "calls/s",
                        other.get("overloadPerSecond").asDouble() / OtherVersion.TOLERANCE,
                        own.get("overloadPerSecond").asDouble()));
    }

    private static JsonNode measure(List<String> variant, double rate) {
        List<String> options = new ArrayList<>(variant);
        options.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djava.awt.headless=true"));
        try {
            Path lastCpu = Files.createTempFile("swell-bench-", ".cpu");
            try (ChildJvm caller = ChildJvm.start("caller", ThumbnailCaller.class, 256, options, lastCpu.toString())) {
                return figuresOf(caller, rate);
            } finally {
                Files.delete(lastCpu);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode figuresOf(ChildJvm caller, double rate) {
        try {
            ObjectNode figures = (ObjectNode) caller.ask("first");
            figures.setAll((ObjectNode) caller.ask("roll", Map.of("rate", rate)));
            return figures.setAll((ObjectNode) caller.ask("overload"));
        } finally {
            ProcessHandle.of(caller.pid()).ifPresent(jvm -> jvm.descendants().forEach(ProcessHandle::destroyForcibly));
        }
    }
}
