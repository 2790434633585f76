package io.swell.bench.routers;

import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.routers.LaneCallers.ClosedLoad;
import io.swell.bench.routers.LaneCallers.OpenLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Swell starts with one sleeping actor: how soon it finishes a surge, and how long a steady load waits. */
final class ScalingRows {

    /** Each round sends its jobs at once, and ends with the last reply. */
    private record Surge(String name, int jobs, int millis, int mostActors, int rounds) {}

    private static final List<Surge> SURGES =
            List.of(new Surge("batch", 1_000, 500, 100, 1), new Surge("scatter-gather", 20, 200, 10, 3));

    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(3);
    private static final int LONGEST_ROUND_SECONDS = 120;

    /** A round may take so many times as long as in the fixed pool, and so many seconds more. */
    private static final double SLOWER = 1.1;

    private static final double MORE_SECONDS = 0.5;

    private static final List<Integer> STEADY_RATES = List.of(5, 20, 100);
    private static final int STEADY_MICROS = 100_000;
    private static final int STEADY_MOST_ACTORS = 30;

    private static final OpenLoad WARM_UP = new OpenLoad(200, 3, 10_000, 0, 1);

    private final BenchMain.Call call;
    private final BenchReport report;
    private final int nodes;

    ScalingRows(BenchMain.Call call, BenchReport report, int nodes) {
        this.call = call;
        this.report = report;
        this.nodes = nodes;
    }

    void run() {
        List<Surge> surges =
                SURGES.stream().filter(surge -> call.includes(surge.name())).toList();
        List<Integer> rates = call.includes("steady") ? STEADY_RATES : List.of();
        if (surges.isEmpty() && rates.isEmpty()) {
            return;
        }
        List<RouterLane> warming = poolAndSwell("warm-up", 6);
        List<RouterLane> all = new ArrayList<>(warming);
        surges.forEach(surge -> all.addAll(poolAndSwell(surge.name(), surge.mostActors())));
        rates.forEach(rate -> all.add(steadyLane(rate)));
        try (BenchCluster cluster = LaneDriver.lightCluster()) {
            LaneDriver lanes = new LaneDriver(cluster, LaneDriver.delays(nodes), all, lane -> 1);
            warming.forEach(lane -> lanes.begin(lane, WARM_UP));
            lanes.requireReplies(warming, WARM_UP.seconds());
            if (!surges.isEmpty()) {
                RouterTable table = new RouterTable(
                        report, "Surges on " + LaneDriver.place(nodes), "slowest round, s", "mean, s", "actors");
                surges.forEach(surge -> measureSurge(surge, lanes, table));
                table.end();
            }
            if (!rates.isEmpty()) {
                measureSteady(lanes);
            }
            lanes.requireCleanLogs();
        }
    }

    private void measureSurge(Surge surge, LaneDriver lanes, RouterTable table) {
        List<Double> slowest = new ArrayList<>();
        for (RouterLane lane : poolAndSwell(surge.name(), surge.mostActors())) {
            DoubleSummaryStatistics seconds = new DoubleSummaryStatistics();
            for (int round = 0; round < surge.rounds(); round++) {
                if (round > 0 && lane.scales()) {
                    Rig.sleep(BETWEEN_ROUNDS);
                }
                int jobs = call.quick() ? Math.min(surge.jobs(), surge.mostActors()) : surge.jobs();
                lanes.begin(lane, new ClosedLoad(jobs, 0, 1_000 * surge.millis(), 1));
                BenchFailure.unless(
                        lanes.awaitReplies(List.of(lane), 0, LONGEST_ROUND_SECONDS),
                        "replies are missing in " + lane.name());
                seconds.accept(lanes.seconds(lane));
            }
            table.add(surge.name(), lane.peer(), seconds.getMax(), seconds.getAverage(), lanes.actorsByNode(lane));
            slowest.add(seconds.getMax());
        }
        String what = surge.name() + ", beside a fixed pool on " + LaneDriver.place(nodes);
        report.must(Must.atMost(what, "s", SLOWER * slowest.getFirst() + MORE_SECONDS, slowest.get(1))
                .promised());
    }

    private void measureSteady(LaneDriver lanes) {
        int seconds = call.quick() ? 6 : 30;
        List<RouterLane> steady = STEADY_RATES.stream().map(this::steadyLane).toList();
        STEADY_RATES.forEach(rate -> lanes.begin(steadyLane(rate), new OpenLoad(rate, seconds, STEADY_MICROS, 0, 1)));
        lanes.requireReplies(steady, seconds);

        String title = seconds + " s of a steady load on " + LaneDriver.place(nodes);
        RouterTable table = new RouterTable(report, title, "mean ms", "late %", "actors");
        for (RouterLane lane : steady) {
            LaneWaits waits = lanes.waits(List.of(lane));
            table.add(lane.row(), lane.peer(), waits.meanMillis(), waits.latePercent(), lanes.actorsByNode(lane));
        }
        table.end();
    }

    /** With even work, a round robin is as quick as any fixed pool. */
    private List<RouterLane> poolAndSwell(String row, int mostActors) {
        return Stream.of(RouterKind.GROUP, RouterKind.SWELL)
                .map(peer -> lane(row, peer, mostActors))
                .toList();
    }

    private RouterLane steadyLane(int rate) {
        return lane("steady-" + rate, RouterKind.SWELL, STEADY_MOST_ACTORS);
    }

    private RouterLane lane(String row, RouterKind peer, int mostActors) {
        List<Integer> hosts = IntStream.range(0, nodes).boxed().toList();
        return new RouterLane(
                row, peer, call.number("--first", 1), hosts, mostActors, RouterLane.Kind.SCALING_UP_TO_POOL);
    }
}
