package io.swell.bench.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.services.ServiceNode.Search.Query;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** Benchmarks streams between two JVMs. The second one serves {@code wide} to the first, and reads {@code narrow}, which has one slot. */
public final class ServiceStreams implements Bench {

    private static final int STREAMS = 2_000;
    private static final int MOST_AHEAD = 512;
    private static final double MOST_GROWTH_MEGABYTES = 2;
    private static final Query ENDLESS = new Query(Integer.MAX_VALUE, 10, false);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final String DEPLOYMENTS =
            """
            swell.deployment-defaults { replicas = 1, resources.cpu = 0.01 }
            swell.deployments.wide { resources.wide = 1, max-ongoing-requests = %d }
            swell.deployments.narrow { resources.narrow = 1, max-ongoing-requests = 1 }
            """
                    .formatted(STREAMS);

    @Override
    public String question() {
        return "do streams between JVMs hold? 2,000 at once, a slow reader, and slots after cancel, failure and kill -9";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        BenchReport report = new BenchReport("streams");
        int port = BenchNode.freePort();
        try (ChildJvm first = ServiceNode.start("first", port, port, "narrow", DEPLOYMENTS);
                ChildJvm second = ServiceNode.start("second", BenchNode.freePort(), port, "wide", DEPLOYMENTS)) {
            Rig.await("both replicas", () -> first.ask("running").get("running").asInt() == 2);
            manyAtOnce(first, call.quick() ? 20 : 300, report);
            slowReader(first, second, call.quick() ? 20_000 : 100_000, report);
            first.requireCleanLog();
            second.requireCleanLog();
            cancelAndFailure(first, second, report);
            kill(first, second, report);
        }
        return report;
    }

    /** No stream gets its second token before all have their first. */
    private static void manyAtOnce(ChildJvm reader, int tokens, BenchReport report) {
        long began = System.nanoTime();
        open(reader, "wide", STREAMS, new Query(tokens, 10, false));
        reader.ask("request", Map.of("tokens", Long.MAX_VALUE));
        JsonNode streams = await(reader, "ended", STREAMS);
        report.line(format(
                        "%,d streams of %d tokens at once, in %.1f s: %s",
                        STREAMS, tokens, since(began), ends(streams)))
                .must(Must.atMost(
                        "tokens missing or out of order",
                        "",
                        0,
                        STREAMS * tokens - streams.get("read").asInt()));
        requireEnd(streams, TokenReader.COMPLETE);
    }

    /** Compares the heaps after the first tenth of the stream and before its last. */
    private static void slowReader(ChildJvm reader, ChildJvm replica, int tokens, BenchReport report) {
        int step = 500;
        long earlier = replica.ask("streams").get("published").asLong();
        long ahead = 0;
        double growth = 0;
        open(reader, "wide", 1, new Query(tokens, 1_000, false));
        for (int asked = step; asked <= tokens; asked += step) {
            reader.ask("request", Map.of("tokens", asked == step ? step - 1 : step));
            await(reader, "read", asked);
            Rig.sleep(Duration.ofMillis(50));
            ahead = Math.max(ahead, replica.ask("streams").get("published").asLong() - earlier - asked);
            if (asked == tokens / 10) {
                growth -= megabytes(reader) + megabytes(replica);
            } else if (asked == tokens - tokens / 10) {
                growth += megabytes(reader) + megabytes(replica);
            }
        }
        requireEnd(await(reader, "ended", 1), TokenReader.COMPLETE);
        report.line(format("%,d tokens of 1 kB to a slow reader: complete", tokens))
                .must(Must.atMost("publisher ahead of the slow reader", "tokens", MOST_AHEAD, (double) ahead))
                .must(Must.atMost("growth of both heaps meanwhile", "MB", MOST_GROWTH_MEGABYTES, growth));
    }

    private static void cancelAndFailure(ChildJvm replica, ChildJvm reader, BenchReport report) {
        occupySlot(replica, reader, ENDLESS);
        long began = System.nanoTime();
        reader.ask("cancel");
        report.line(format("slot free %.2f s after cancel", secondsUntilAnswer(replica, began)));

        occupySlot(replica, reader, new Query(1_000, 10, true));
        began = System.nanoTime();
        reader.ask("request", Map.of("tokens", Long.MAX_VALUE));
        double seconds = secondsUntilAnswer(replica, began);
        JsonNode failed = await(reader, "ended", 1);
        requireEnd(failed, "HANDLER_FAILED");
        report.line(format("slot free %.2f s after reading on to an error: %s", seconds, ends(failed)));
    }

    /** The victim reads one stream and publishes another. */
    private static void kill(ChildJvm survivor, ChildJvm victim, BenchReport report) {
        occupySlot(survivor, victim, ENDLESS);
        open(survivor, "wide", 1, ENDLESS);
        long began = System.nanoTime();
        victim.kill();
        survivor.ask("request", Map.of("tokens", Long.MAX_VALUE));
        JsonNode lost = await(survivor, "ended", 1);
        requireEnd(lost, "REPLICA_LOST");
        report.line(format("stream ended %.0f s after kill -9 of its replica's node: %s", since(began), ends(lost)))
                .line(format(
                        "slot free %.0f s after kill -9 of the reader's node", secondsUntilAnswer(survivor, began)));
    }

    /** Opens a stream, and begins a call that has to wait for its slot. */
    private static void occupySlot(ChildJvm replica, ChildJvm reader, Query query) {
        open(reader, "narrow", 1, query);
        replica.ask("probe", Map.of("deployment", "narrow", "keys", 1));
        Rig.sleep(Duration.ofSeconds(1));
        BenchFailure.unless(!replica.ask("done").get("done").asBoolean(), "a stream did not hold its slot");
    }

    private static double secondsUntilAnswer(ChildJvm caller, long began) {
        caller.ask("answers");
        return since(began);
    }

    private static void open(ChildJvm reader, String deployment, int streams, Query query) {
        reader.ask(
                "open",
                Map.of(
                        "deployment", deployment,
                        "streams", streams,
                        "tokens", query.tokens(),
                        "characters", query.characters(),
                        "fails", query.fails()));
        await(reader, "begun", streams);
    }

    private static JsonNode await(ChildJvm reader, String figure, int value) {
        try {
            Rig.await(
                    value + " " + figure,
                    POLL,
                    () -> reader.ask("streams").get(figure).asInt() == value);
        } catch (BenchFailure e) {
            throw new BenchFailure(e.getMessage() + "; streams: " + reader.ask("streams"), e);
        }
        return reader.ask("streams");
    }

    private static void requireEnd(JsonNode streams, String expected) {
        BenchFailure.unless(
                streams.get("ends").size() == 1 && ends(streams).startsWith(expected),
                "streams should end with " + expected + ": " + streams);
    }

    private static String ends(JsonNode streams) {
        return streams.get("ends").get(0).asText();
    }

    private static double megabytes(ChildJvm node) {
        return node.ask("gc").get("heapBytes").asDouble() / 1e6;
    }

    private static double since(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(String text, Object... values) {
        return String.format(Locale.ROOT, text, values);
    }
}
