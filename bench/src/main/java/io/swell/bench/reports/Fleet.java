package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.Rig.Measured;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures a controller with 200 emulated processes and 2,000 deployments in each: under steady load, with ten times
 * the reports, after the loss of a process, and after a fail-over to another node.
 */
public final class Fleet implements Bench {

    private static final int PROCESSES = 200;
    private static final int DEPLOYMENTS = 2_000;
    private static final int SLEEPERS = 100;
    private static final long INTERVAL_MICROS = 1_000_000;
    private static final int CONTROLLER_HEAP_MEBIBYTES = 2_048;
    private static final int SENDER_HEAP_MEBIBYTES = 4_096;
    private static final double MEBIBYTE = 1024 * 1024;

    /**
     * Replicas that the load of each deployment needs: 200 handles have 2.5 requests each on average, so 500, and ten
     * replicas serve 478 to 530.
     */
    private static final int REPLICAS_EACH = 10;

    private final BenchReport report = new BenchReport("fleet");
    private final List<String> findings = new ArrayList<>();
    private final TextTable table = new TextTable(
            "phase",
            ">messages/s",
            ">entries/s",
            ">controller cores",
            ">age p50 ms",
            ">age p99 ms",
            ">coalesced",
            ">lost");

    @Override
    public String question() {
        return "can a controller cope with 400,000 handles? 200 processes, 2,000 deployments, 20,000 replicas";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        try (Rig rig = new Rig(configuration(), CONTROLLER_HEAP_MEBIBYTES, SENDER_HEAP_MEBIBYTES, "")) {
            begin(rig, call.quick());
            double empty = heap(rig.idle.ask("gc"));
            Measured steady = measure(rig, "steady", call.quick() ? 5 : 20);
            report.must(Must.atMost("controller CPU, steady load", "cores", 1, cores(steady)));
            double heap = liveHeap(rig, empty, "steady");
            report.must(Must.atMost("live heap beyond an empty controller's, steady load", "MiB", 256, heap));
            burst(rig, call.quick(), empty, heap);
            backToNormal(rig, call.quick(), steady);
            rig.pause();
            rig.site.requireEqualTotals();
            loseOne(rig);
            moveController(rig);
        }
        return finish();
    }

    private static String configuration() {
        StringBuilder text = new StringBuilder("swell.deployment-defaults.autoscaling { min-replicas = 5,")
                .append(
                        " max-replicas = 20, target-ongoing-requests = 53, downscale-delay = 5s, look-back-period = 5s }\n")
                .append(BenchNode.deployments(DEPLOYMENTS + SLEEPERS));
        for (int i = 0; i < SLEEPERS; i++) {
            text.append("swell.deployments.").append(BenchNode.deployment(DEPLOYMENTS + i));
            text.append(".autoscaling { min-replicas = 0, downscale-delay = 1h, downscale-to-zero-delay = 1h }\n");
        }
        return text.toString();
    }

    private static void begin(Rig rig, boolean quick) {
        rig.site.admitHosts(0, PROCESSES, true);
        rig.site.create(0, PROCESSES, DEPLOYMENTS, DEPLOYMENTS);
        rig.site.drive("swell", 1, INTERVAL_MICROS);
        rig.awaitCompiled(Duration.ofSeconds(quick ? 20 : 60));
        Rig.await("the replicas", () -> number(rig, "running") == (long) REPLICAS_EACH * DEPLOYMENTS);
    }

    /**
     * Live heap of the controller beyond that of an empty one, in MiB. Measured between phases, since the collection
     * stops the controller.
     */
    private double liveHeap(Rig rig, double empty, String when) {
        double live = heap(rig.controller.ask("gc")) - empty;
        report.variant("live-heap-" + when).put("liveHeapMebibytesBeyondEmptyController", live);
        finding("Live heap beyond an empty controller's, %s: %.0f MiB.", when, live);
        Rig.sleep(Duration.ofSeconds(3));
        return live;
    }

    /**
     * Each process tries to report ten times as often. Meanwhile, deployments without load get their first requests,
     * one after another.
     */
    private void burst(Rig rig, boolean quick, double empty, double steadyHeap) {
        SleeperProbes probes = new SleeperProbes(rig, PROCESSES + 1, DEPLOYMENTS, quick ? 20 : SLEEPERS);
        rig.site.drive("swell", 1, INTERVAL_MICROS / 10);
        Rig.sleep(Duration.ofSeconds(3));
        probes.send();
        measure(rig, "burst-10x", quick ? 5 : 20);
        double slowest = Collections.max(probes.nanosToDecision()) / 1e6;
        probes.end();
        double live = liveHeap(rig, empty, "burst");
        report.variant("burst-10x-decisions").put("reportToDecisionMillisMax", slowest);
        finding(
                "Burst: each of %d first requests led to a decision, the slowest %.0f ms after its report.",
                probes.count(), slowest);
        finding("Live heap beyond an empty controller's: %.0f %% of that before the burst.", 100 * live / steadyHeap);
        double flat = 100 * (empty + live) / (empty + steadyHeap);
        report.must(Must.atMost("the controller's whole live heap in the burst, of that before", "%", 110, flat));
    }

    private void backToNormal(Rig rig, boolean quick, Measured steady) {
        rig.site.drive("swell", 1, INTERVAL_MICROS);
        Rig.sleep(Duration.ofMillis(2 * INTERVAL_MICROS / 1_000));
        Measured after = measure(rig, "after-burst", quick ? 5 : 10);
        double share = after.messagesPerSecond() / steady.messagesPerSecond();
        report.must(
                Must.atLeast("messages/s from two intervals after the burst, of those before", "%", 95, 100 * share));
        report.must(
                Must.atMost("report age p99 from two intervals after the burst", "ms", 250, ageMillis(after, "P99")));
    }

    /**
     * The cluster reports a process as unreachable, then removes it. The controller keeps the process's load until the
     * removal and then drops it at once.
     */
    private void loseOne(Rig rig) {
        letTargetsRest(rig);
        rig.controller.ask("scalings");
        rig.sender.ask("drop", Map.of("count", 1));
        Map<String, Integer> lost = Map.of("first", PROCESSES - 1, "count", 1);
        rig.controller.ask("unreachable", lost);
        Rig.sleep(Duration.ofSeconds(3));
        long began = System.nanoTime();
        rig.controller.ask("gone", lost);
        long expected = rig.sender.ask("look").get("ongoing").asLong();
        Rig.await("the controller to drop the lost process's load", () -> number(rig, "ongoing") == expected);
        double millis = (System.nanoTime() - began) / 1e6;
        requireNothingLowered("a process was lost", rig.controller.ask("scalings"));
        report.variant("one-process-lost").put("removalToRightTotalsMillis", millis);
        finding("One process unreachable, then removed: totals correct after %.0f ms, no target lowered.", millis);
        report.must(Must.atMost("time from a process's removal to correct totals", "ms", 1_000, millis));
    }

    /**
     * A new process replaces the lost one. Then the controller's node leaves, and the controller fails over to another.
     */
    private void moveController(Rig rig) {
        rig.site.admit(PROCESSES, 1);
        rig.site.create(PROCESSES, 1, DEPLOYMENTS, DEPLOYMENTS);
        letTargetsRest(rig);
        rig.site.requireEqualTotals();
        try (ControllerMove move = new ControllerMove(rig.site, configuration(), CONTROLLER_HEAP_MEBIBYTES)) {
            move.expect(0, PROCESSES - 1, true).expect(PROCESSES, 1, false).run();
            requireNothingLowered("the controller moved", move.successor().ask("scalings"));
            Map<String, Object> figures = report.variant("controller-move");
            figures.put("leaveToDecidingMillis", move.handoverMillis());
            figures.put("decidingToRightTotalsMillis", move.rightMillis());
            finding(
                    "Controller's node left: a standby JVM's controller started after %.0f ms, and had correct totals",
                    move.handoverMillis());
            finding("%.0f ms later; no target lowered, no replica started or stopped.", move.rightMillis());
            report.must(Must.atMost(
                    "from the old controller's leaving to correct totals",
                    "ms",
                    5_000,
                    move.handoverMillis() + move.rightMillis()));
        }
    }

    /**
     * Keeps the load constant until all targets have followed it. Any change of a target after that has another cause
     * than load.
     */
    private static void letTargetsRest(Rig rig) {
        rig.site.drive("swell", 0, INTERVAL_MICROS);
        Rig.sleep(Duration.ofSeconds(13));
    }

    private static void requireNothingLowered(String when, JsonNode scalings) {
        BenchFailure.unless(
                scalings.get("lowered").asLong() == 0,
                "targets were lowered because of missing load data when " + when + ": " + scalings);
    }

    private Measured measure(Rig rig, String name, int seconds) {
        Measured measured = rig.measure(Duration.ofSeconds(seconds));
        Map<String, Object> figures = report.variant(name);
        figures.put("messagesPerSecond", measured.messagesPerSecond());
        figures.put("entriesPerSecond", measured.entriesPerSecond());
        figures.put("controllerCpuCores", cores(measured));
        figures.put("reportAgeMillisP50", ageMillis(measured, "P50"));
        figures.put("reportAgeMillisP99", ageMillis(measured, "P99"));
        figures.put("coalescedReports", measured.coalesced());
        figures.put("reportsTakenForLost", measured.lost());
        table.row(
                name,
                Math.round(measured.messagesPerSecond()),
                Math.round(measured.entriesPerSecond()),
                String.format(Locale.ROOT, "%.3f", cores(measured)),
                String.format(Locale.ROOT, "%.1f", ageMillis(measured, "P50")),
                String.format(Locale.ROOT, "%.1f", ageMillis(measured, "P99")),
                measured.coalesced(),
                measured.lost());
        return measured;
    }

    private BenchReport finish() {
        report.line("200 processes and replica hosts, emulated in one sender JVM; real controller JVMs. All entries");
        report.line("change every 1 s. Burst: reports due 10 times as often. Age: until the acknowledgement arrives.");
        report.line("");
        report.table(table);
        report.line("");
        findings.forEach(report::line);
        return report;
    }

    private void finding(String format, Object... values) {
        findings.add(String.format(Locale.ROOT, format, values));
    }

    private static double cores(Measured measured) {
        return measured.controllerMicros() / measured.seconds() / 1e6;
    }

    private static double ageMillis(Measured measured, String percentile) {
        return measured.traffic().get("ageMillis" + percentile).asDouble();
    }

    private static double heap(JsonNode gc) {
        return gc.get("heapBytes").asDouble() / MEBIBYTE;
    }

    private static long number(Rig rig, String name) {
        return rig.controller.ask("status").get(name).asLong();
    }
}
