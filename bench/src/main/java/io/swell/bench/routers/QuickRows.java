package io.swell.bench.routers;

import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.CpuUse;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.Samples;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.routers.LaneCallers.ClosedLoad;
import io.swell.bench.routers.LaneCallers.OpenLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** An actor that does nothing, in its caller's JVM and in another: the CPU time of a message, and a high rate. */
public final class QuickRows {

    private static final int RATE = 50_000;

    /** Of one-way messages. The replies pace a closed load, and time an open one. */
    private static final int ASK_EVERY = 100;

    /** What most programs have: the threads sleep between two messages. */
    private static final int PACED_RATE = 2_500;

    private static final int STREAM = -1;

    /**
     * @param underWay 0 for {@link #PACED_RATE}, or {@link #STREAM}
     * @param mostCpu Swell's limit, as a multiple of a group router's
     */
    private record Way(String name, int host, int underWay, int askEvery, double mostCpu) {}

    private static final List<Way> WAYS = List.of(
            new Way("one-way-local", 0, 1_000, ASK_EVERY, 1.5),
            new Way("ask-local", 0, 64, 1, 2),
            new Way("single-ask-local", 0, 1, 1, 4),
            new Way("paced-ask-local", 0, 0, 1, 1.1),
            new Way("one-way-remote", 1, 1_000, ASK_EVERY, 0.7),
            new Way("ask-remote", 1, 64, 1, 1.4));

    /** Swell's stage, beside {@code ActorFlow.ask} on the group router. */
    private static final List<Way> STREAMS =
            List.of(new Way("stream-local", 0, STREAM, 1, 1.5), new Way("stream-remote", 1, STREAM, 1, 1.5));

    private static final List<Way> LOCAL_ASKS = List.of(
            new Way("ask-64-at-a-time", 0, 64, 1, 2),
            new Way("ask-one-at-a-time", 0, 1, 1, 4),
            new Way("ask-2500-a-second", 0, 0, 1, 1.1));

    private record Saturated(Way way, RouterLane lane, Samples micros, Samples perSecond) {

        void run(LaneDriver lanes, double seconds) {
            if (way.underWay() == STREAM) {
                lanes.beginStream(lane, Integer.MAX_VALUE - 1, seconds);
                lanes.requireReplies(List.of(lane), seconds);
            } else if (way.underWay() == 0) { // it has few messages, and so needs longer
                lanes.begin(lane, new OpenLoad(PACED_RATE, 3 * seconds, 0, 0, 1));
                lanes.requireReplies(List.of(lane), 3 * seconds);
            } else {
                lanes.begin(lane, new ClosedLoad(way.underWay(), seconds, 0, way.askEvery()));
                lanes.requireReplies(List.of(lane), seconds);
            }
        }
    }

    private final BenchMain.Call call;
    private final BenchReport report;
    private final List<Way> ways;
    private final boolean hasCpu;
    private final List<Saturated> saturated = new ArrayList<>();
    private final List<RouterLane> scaling = new ArrayList<>();

    static QuickRows ofRouters(BenchMain.Call call, BenchReport report) {
        return new QuickRows(call, report, WAYS, call.includes("cpu"));
    }

    static QuickRows ofStreams(BenchMain.Call call, BenchReport report) {
        return new QuickRows(call, report, STREAMS, true);
    }

    /** The CPU time of asks in a single JVM. */
    public static QuickRows ofLocalAsks(BenchMain.Call call, BenchReport report) {
        return new QuickRows(call, report, LOCAL_ASKS, true);
    }

    private QuickRows(BenchMain.Call call, BenchReport report, List<Way> ways, boolean hasCpu) {
        this.ways = ways;
        this.hasCpu = hasCpu;
        this.call = call;
        this.report = report;
        for (Way way : ways) {
            List<Integer> host = List.of(way.host());
            for (RouterKind peer : List.of(
                    RouterKind.GROUP,
                    RouterKind.SWELL,
                    RouterKind.SMALLEST_MAILBOX,
                    RouterKind.BALANCING_POOL,
                    RouterKind.PULLING_1000)) {
                boolean hasRate = isJudged(peer) && way.askEvery() > 1;
                boolean fits = way.underWay() == STREAM ? isJudged(peer) : way.host() == 0 || peer.worksBetweenNodes();
                if (hasRate || (hasCpu && fits)) {
                    saturated.add(new Saturated(
                            way,
                            new RouterLane(way.name(), peer, 1, host, 1, RouterLane.Kind.QUICK),
                            new Samples(),
                            new Samples()));
                }
                if (hasRate && call.includes("rate")) {
                    scaling.add(new RouterLane(
                            way.host() == 0 ? "local" : "remote", peer, 1, host, 1, RouterLane.Kind.QUICK_AND_SCALING));
                }
            }
        }
    }

    private static boolean isJudged(RouterKind peer) {
        return peer == RouterKind.SWELL || peer == RouterKind.GROUP;
    }

    public void run() {
        // The compiler's time is subtracted, so its threads must not end.
        try (BenchCluster cluster =
                new BenchCluster(LaneNode.class, 768, List.of("-XX:-UseDynamicNumberOfCompilerThreads"))) {
            List<RouterLane> all = Stream.concat(saturated.stream().map(Saturated::lane), scaling.stream())
                    .toList();
            int nodes = ways.stream().anyMatch(way -> way.host() > 0) ? 2 : 1;
            LaneDriver lanes = new LaneDriver(cluster, Collections.nCopies(nodes, Duration.ZERO), all, lane -> 1);
            for (int round = 0; round < (call.quick() ? 1 : 3); round++) {
                saturated.forEach(each -> each.run(lanes, isJudged(each.lane().peer()) && !call.quick() ? 2 : 0.4));
            }
            if (hasCpu) {
                measureCpu(cluster, lanes);
                reportCpu();
            }
            if (!scaling.isEmpty()) {
                measureRate(lanes);
            }
            lanes.requireCleanLogs();
        }
    }

    /** The peers take turns, so that a change of the machine's speed hits all. */
    private void measureCpu(BenchCluster cluster, LaneDriver lanes) {
        CpuUse idle = CpuUse.during(cluster.jvms(), () -> Rig.sleep(Duration.ofSeconds(2)));
        for (int round = 0; round < (call.quick() ? 1 : 5); round++) {
            for (Saturated each : saturated) {
                CpuUse used = CpuUse.during(
                        cluster.jvms(),
                        () -> each.run(lanes, isJudged(each.lane().peer()) ? 0.7 : 0.3));
                each.micros().add(used.microsAbove(idle) / lanes.sent(each.lane()));
                each.perSecond().add(each.way().underWay() == 0 ? PACED_RATE : lanes.perSecond(each.lane()));
            }
        }
    }

    private void reportCpu() {
        RouterTable table = new RouterTable(
                report,
                ways.equals(STREAMS) ? "A stream through quick actors" : "Quick actors",
                "CPU µs",
                "times group's",
                "messages/s");
        for (Way way : ways) {
            List<Saturated> peers =
                    saturated.stream().filter(each -> each.way().equals(way)).toList();
            Samples ofGroup = peers.getFirst().micros();
            for (Saturated each : peers) {
                double times = each.micros().dividedBy(ofGroup).median();
                table.add(
                        way.name(),
                        each.lane().peer(),
                        each.micros().median(),
                        times,
                        each.perSecond().median());
                if (each.lane().peer() == RouterKind.SWELL) {
                    report.must(Must.atMost("CPU, " + way.name(), "times a group router's", way.mostCpu(), times)
                            .promised());
                }
            }
        }
        table.end();
    }

    private void measureRate(LaneDriver lanes) {
        RouterTable table =
                new RouterTable(report, RATE + " a second", "mean ms", "p99 ms", "late %", "missing", "actors");
        for (RouterLane lane : scaling) {
            int seconds = call.quick() ? 2 : lane.scales() ? 25 : 5;
            long before = lanes.handled(lane);
            lanes.begin(lane, new OpenLoad(RATE, seconds, 0, 0, ASK_EVERY));
            lanes.awaitReplies(List.of(lane), seconds + RouterLane.GOAL_MILLIS / 1e3, 5);
            LaneWaits waits = lanes.waits(List.of(lane));
            long missing = lanes.sent(lane) - (lanes.handled(lane) - before);
            long actors = lanes.actors(lane);
            table.add(
                    lane.row(),
                    lane.peer(),
                    waits.meanMillis(),
                    waits.p99Millis(),
                    waits.latePercent(),
                    missing,
                    actors);
            if (lane.scales()) {
                String what = RATE + " a second, " + lane.row();
                report.must(Must.atMost(what + ": late", "%", 0, waits.latePercent())
                                .promised())
                        .must(Must.never(what + ": missing", missing));
            }
        }
        table.end();
    }
}
