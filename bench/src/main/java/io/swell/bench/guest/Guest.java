package io.swell.bench.guest;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.CpuUse;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.Samples;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.routers.QuickRows;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs the same program with Akka's pools and with Swell in their place, one JVM at a time. Each missed limit fails the run. */
public final class Guest implements Bench {

    private static final List<String> ROWS = List.of("first", "threads", "idle", "lone", "ask");
    private static final int POOLS = 40;
    private static final int PER_SECOND = 25 * POOLS;

    private static final double MOST_FURTHER_SECONDS = 2;
    private static final int MOST_FURTHER_THREADS = 40;
    private static final double MOST_IDLE_PERCENT = 1.5;
    private static final double MOST_LIFE_SECONDS = 0.6;

    /** The figures of the program with or without Swell. */
    private static final class Side {
        final boolean hasSwell;
        final Samples firstSeconds = new Samples();
        final Samples threads = new Samples();
        final Samples idlePercent = new Samples();
        final Samples answerSeconds = new Samples();
        final Samples lifeSeconds = new Samples();

        Side(boolean hasSwell) {
            this.hasSwell = hasSwell;
        }

        /** The compiler's time is subtracted, so its threads must not end. */
        ChildJvm start(int pools) {
            return ChildJvm.start(
                    hasSwell ? "swell" : "akka",
                    GuestJvm.class,
                    512,
                    List.of("-XX:-UseDynamicNumberOfCompilerThreads"),
                    Boolean.toString(hasSwell),
                    Integer.toString(pools));
        }

        void measureFirstAnswers() {
            try (ChildJvm jvm = start(POOLS)) {
                firstSeconds.add(jvm.ask("first").path("seconds").asDouble());
                jvm.requireCleanLog();
            }
        }

        void measureLoadAndRest(BenchMain.Call call) {
            try (ChildJvm jvm = start(POOLS)) {
                JsonNode load = jvm.ask("load", Map.of("perSecond", PER_SECOND, "seconds", call.quick() ? 5 : 20));
                threads.add(load.path("most").asInt());
                if (call.has("--verbose")) {
                    System.out.println(load.path("byName").toPrettyString());
                }
                if (call.includes("idle")) {
                    Rig.sleep(Duration.ofSeconds(call.quick() ? 2 : 10));
                    JsonNode before = jvm.ask("threads");
                    CpuUse idle =
                            CpuUse.during(List.of(jvm), () -> Rig.sleep(Duration.ofSeconds(call.quick() ? 5 : 30)));
                    idlePercent.add(idle.micros() / 1e4 / idle.seconds());
                    if (call.has("--verbose")) {
                        printMillisSince(before, jvm.ask("threads"));
                    }
                }
                jvm.requireCleanLog();
            }
        }

        private static void printMillisSince(JsonNode before, JsonNode after) {
            after.fieldNames()
                    .forEachRemaining(name -> System.out.printf(
                            "%6.0f ms idle: %s%n",
                            (after.path(name).asLong() - before.path(name).asLong()) / 1e6, name));
        }

        /** As many lives go before, to warm the JVM. */
        void measureLives(int count) {
            try (ChildJvm jvm = start(1)) {
                jvm.ask("end");
                for (int life = -count; life < count; life++) {
                    JsonNode seconds = jvm.ask("life");
                    if (life >= 0) {
                        answerSeconds.add(seconds.path("answer").asDouble());
                        lifeSeconds.add(seconds.path("end").asDouble());
                    }
                }
                jvm.requireCleanLog();
            }
        }
    }

    private record Rows(BenchReport report, TextTable table) {

        void add(String what, String format, Samples swell, Samples akka) {
            table.row(what, swell.text(format), akka.text(format));
            report.variant(what).putAll(Map.of("swell", swell.median(), "akka", akka.median()));
        }

        void limit(String what, String unit, double most, double measured) {
            report.must(Must.atMost(what, unit, most, measured).promised());
        }
    }

    @Override
    public String question() {
        return "What does Swell add to a program with Akka's pools? Threads, start and end, idle CPU, and an ask";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        call.requireOnlyOf(ROWS);
        BenchReport report = new BenchReport(call.name());
        if (ROWS.stream().anyMatch(row -> !row.equals("ask") && call.includes(row))) {
            comparePrograms(call, new Rows(report, new TextTable("", ">with Swell", ">Akka's pools")));
        }
        if (call.includes("ask")) {
            QuickRows.ofLocalAsks(call, report).run();
        }
        return report;
    }

    private static void comparePrograms(BenchMain.Call call, Rows rows) {
        Side swell = new Side(true);
        Side akka = new Side(false);
        List<Side> both = List.of(akka, swell);
        if (call.includes("first")) {
            for (int round = 0; round < (call.quick() ? 1 : 5); round++) {
                both.forEach(Side::measureFirstAnswers);
            }
            String what = "first answers of " + POOLS + " pools";
            rows.add(what + ", s", "%.2f", swell.firstSeconds, akka.firstSeconds);
            rows.limit(what, "s more", MOST_FURTHER_SECONDS, swell.firstSeconds.median() - akka.firstSeconds.median());
        }
        if (call.includes("threads") || call.includes("idle")) {
            both.forEach(side -> side.measureLoadAndRest(call));
        }
        if (call.includes("threads")) {
            rows.add("threads under load", "%.0f", swell.threads, akka.threads);
            rows.limit("threads", "more", MOST_FURTHER_THREADS, swell.threads.median() - akka.threads.median());
        }
        if (call.includes("idle")) {
            rows.add("idle CPU, % of a core", "%.2f", swell.idlePercent, akka.idlePercent);
            rows.limit("idle CPU", "% of a core", MOST_IDLE_PERCENT, swell.idlePercent.median());
        }
        if (call.includes("lone")) {
            both.forEach(side -> side.measureLives(call.quick() ? 3 : 9));
            rows.add("a lone system: until its answer, s", "%.2f", swell.answerSeconds, akka.answerSeconds);
            rows.add("a lone system: until its end, s", "%.2f", swell.lifeSeconds, akka.lifeSeconds);
            rows.limit("a lone system's start, answer and end", "s", MOST_LIFE_SECONDS, swell.lifeSeconds.median());
        }
        rows.report().table(rows.table()).line("");
    }
}
