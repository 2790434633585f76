package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.Rig.Measured;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.jvm.Signals;
import io.swell.bench.sender.FleetPlan;
import io.swell.bench.sender.SenderMain;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Measures the controller of a {@link FleetPlan}: while all deployments start, under steady load, with ten times
 * the reports, after the loss of a process, after a pause, and through two hand-overs: among three controller nodes, and then two.
 */
public final class Fleet implements Bench {

    private static final int SLEEPERS = 100;
    private static final long INTERVAL_MICROS = 1_000_000;

    private static final Duration PAUSE = Duration.ofSeconds(30);
    private static final double MEBIBYTE = 1024 * 1024;
    private static final Pattern PHASE_TIMED_OUT = Pattern.compile("Coordinated shutdown phase .* timed out");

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
        return "what does the controller need for thousands of services, workers and servers in a pool?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        FleetPlan plan = new FleetPlan(call.number("--deployments", 2_000), call.number("--jvms", 200), !call.quick());
        try (Rig rig = new Rig(configuration(plan), heapMebibytes(plan), heapMebibytes(plan), "")) {
            begin(rig, plan, call.quick());
            double empty = heap(rig.idle.ask("gc"));
            long starts = replicaStarts(rig);
            Measured steady = measure(rig, "steady", call.quick() ? 15 : 30);
            finding("Replicas started under the steady load: %d.", replicaStarts(rig) - starts);
            finding(
                    "%d deployments with %s replicas on %d JVMs.",
                    plan.deployments(), rig.sender.ask("replicas").get("replicas"), plan.jvms());
            double heap = liveHeap(rig, empty, "steady");
            report.must(Must.atMost(
                    "live heap beyond an empty controller's, for each 2,000 deployments",
                    "MiB",
                    256,
                    heap * 2_000 / Math.max(2_000, plan.deployments())));
            rig.site.requireEqualTotals();
            Recovery recovery = new Recovery(rig.sender, steady, (empty + heap) * MEBIBYTE);
            if (call.includes("burst")) {
                burst(rig, plan, call.quick(), empty, heap);
                backToNormal(rig, call.quick(), steady);
                rig.site.requireEqualTotals();
            }
            if (call.includes("loss")) {
                loseOne(rig, plan);
                replaceLost(rig, plan);
            }
            if (call.includes("pause")) {
                pause(rig, recovery);
            }
            if (call.includes("hand-over")) {
                handOverTwice(rig, plan, call.includes("loss") ? 1 : 0, recovery);
            }
        }
        return finish();
    }

    private static int heapMebibytes(FleetPlan plan) {
        return 768 + 256 * plan.deployments() / FleetPlan.PER_APPLICATION;
    }

    private static String configuration(FleetPlan plan) {
        StringBuilder text = new StringBuilder(SenderMain.LONG_QUEUE + plan.configuration());
        for (int i = 0; i < SLEEPERS; i++) {
            text.append("swell.deployments.").append(BenchNode.deployment(plan.deployments() + i));
            text.append(".autoscaling { min-replicas = 0, downscale-delay = 1h, downscale-to-zero-delay = 1h }\n");
        }
        return text.toString();
    }

    private void begin(Rig rig, FleetPlan plan, boolean quick) {
        rig.sender.ask(
                "fleet",
                Map.of("deployments", plan.deployments(), "jvms", plan.jvms(), "takesTurns", plan.takesTurns()));
        Rig.await("the cluster", () -> rig.controller.ask("members").get("up").asInt() == 2);
        rig.controller.ask("scrape");
        long began = System.nanoTime();
        rig.site.admitHosts(0, plan.jvms(), true);
        rig.site.create(0, plan.jvms(), 0, 0);
        rig.site.drive("swell", 1, INTERVAL_MICROS);
        for (int running = 0; running < plan.deployments(); running = deploymentsRunning(rig)) {
            int before = running;
            Rig.await(
                    "more than " + before + " deployments to run",
                    Duration.ofSeconds(1),
                    () -> deploymentsRunning(rig) > before);
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        report.variant("first-starts").put("secondsUntilAllRun", seconds);
        finding("First starts of 2 s each: all deployments ran %.0f s after the nodes had begun to join.", seconds);
        awaitFewStarts(rig, plan, quick ? 4 : 18);
        rig.awaitCompiled(Duration.ofSeconds(quick ? 20 : 90));
    }

    /** Replicas move while their reservations grow towards their use. Waits so many times ten seconds at most. */
    private static void awaitFewStarts(Rig rig, FleetPlan plan, int tries) {
        long starts = Long.MAX_VALUE;
        for (int i = 0; i < tries && starts > plan.deployments() / 50; i++) {
            long before = replicaStarts(rig);
            Rig.sleep(Duration.ofSeconds(10));
            starts = replicaStarts(rig) - before;
        }
    }

    private static int deploymentsRunning(Rig rig) {
        return rig.sender.ask("replicas").get("deployments").asInt();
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
    private void burst(Rig rig, FleetPlan plan, boolean quick, double empty, double steadyHeap) {
        SleeperProbes probes = new SleeperProbes(rig, plan.jvms() + 1, plan.deployments(), quick ? 20 : SLEEPERS);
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
    }

    /**
     * The cluster reports a process as unreachable, then removes it. The controller keeps the process's load until the
     * removal and then drops it at once.
     */
    private void loseOne(Rig rig, FleetPlan plan) {
        letTargetsRest(rig);
        rig.controller.ask("scalings");
        rig.sender.ask("drop", Map.of("count", 1));
        Map<String, Integer> lost = Map.of("first", plan.jvms() - 1, "count", 1);
        rig.controller.ask("unreachable", lost);
        Rig.sleep(Duration.ofSeconds(3));
        long began = System.nanoTime();
        rig.controller.ask("gone", lost);
        long expected = rig.sender.ask("look").get("ongoing").asLong();
        Rig.await("the controller to drop the lost process's load", () -> number(rig, "ongoing") == expected);
        double millis = (System.nanoTime() - began) / 1e6;
        requireNothingLowered("a process was lost", rig.controller);
        report.variant("one-process-lost").put("removalToRightTotalsMillis", millis);
        finding("One process unreachable, then removed: totals correct after %.0f ms.", millis);
    }

    /** The new process runs no replicas. */
    private static void replaceLost(Rig rig, FleetPlan plan) {
        rig.site.admit(plan.jvms(), 1);
        rig.site.create(plan.jvms(), 1, 0, 0);
        letTargetsRest(rig);
        rig.site.requireEqualTotals();
    }

    private void pause(Rig rig, Recovery recovery) {
        rig.controller.ask("watchHeap");
        long starts = replicaStarts(rig);
        Signals.whileStopped(rig.controller.pid(), () -> Rig.sleep(PAUSE));
        recovery.after("pause", System.nanoTime(), rig.controller).forEach(report::must);
        finding(
                "Replicas started after the controller had stood still for %d s: %d.",
                PAUSE.toSeconds(), replicaStarts(rig) - starts);
        rig.site.requireEqualTotals();
    }

    /** @param replaced so many of the plan's last processes were lost */
    private void handOverTwice(Rig rig, FleetPlan plan, int replaced, Recovery recovery) {
        List<ControllerMove> moves = new ArrayList<>();
        for (int controllerNodes = 2; controllerNodes <= 3; controllerNodes++) {
            moves.add(new ControllerMove(rig.site, configuration(plan), heapMebibytes(plan), controllerNodes)
                    .afterCopying(plan.deployments())
                    .expect(0, plan.jvms() - replaced, true)
                    .expect(plan.jvms(), replaced, false));
        }
        handOver("controller-move", 3, rig.controller, moves.getFirst(), recovery);
        handOver("second-controller-move", 2, moves.getFirst().successor(), moves.get(1), recovery);
    }

    private void handOver(String name, int controllerNodes, ChildJvm leaver, ControllerMove move, Recovery recovery) {
        move.run(leaver);
        requireNothingLowered("the controller moved", move.successor());
        recovery.after(name, move.leftNanos(), move.successor()).forEach(report::must);
        report.must(Must.atMost(name + ": replicas started", "", 0, (double) move.starts()));
        report.must(Must.atMost(
                name + ": phases of the shutdown that timed out", "", 0, (double) leaver.countLogged(PHASE_TIMED_OUT)));
        leaver.close();
        Map<String, Object> figures = report.variant(name);
        figures.put("leaveToDecidingMillis", move.handoverMillis());
        figures.put("decidingToRightTotalsMillis", move.rightMillis());
        finding(
                "The first of %d controller nodes left: the next controller started after %.0f ms, and had correct totals %.0f ms later.",
                controllerNodes, move.handoverMillis(), move.rightMillis());
    }

    /**
     * Gives the targets time to follow the last disturbance.
     */
    private static void letTargetsRest(Rig rig) {
        rig.site.drive("swell", 0, INTERVAL_MICROS);
        Rig.sleep(Duration.ofSeconds(13));
    }

    private void requireNothingLowered(String when, ChildJvm controller) {
        report.must(Must.never(
                "targets that were lowered when " + when,
                controller.ask("scalings").get("lowered").asLong()));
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
        report.line("Processes and replica hosts, emulated in one sender JVM; real controller JVMs. All entries");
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

    private static long replicaStarts(Rig rig) {
        return rig.sender.ask("traffic").get("orders").asLong();
    }

    private static long number(Rig rig, String name) {
        return rig.controller.ask("status").get(name).asLong();
    }
}
