package io.swell.bench.routers;

import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.CpuUse;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.routers.LaneCallers.OpenLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How long random arrivals wait for actors that sleep, on one node or on three. All peers and seeds of a row run at the same time. */
final class WaitRows {

    private static final int MANY_CALLERS = 999;

    /** After a load. Longer than the longest message; a round robin's backlog at a slow actor would take minutes. */
    private static final int DRAIN_SECONDS = 10;

    /** Work pulling sends a dead worker's messages again only when the cluster has removed its node. */
    private static final int DRAIN_AFTER_KILL_SECONDS = 45;

    private record Story(String name, RouterLane.Kind kind, int actors, int seeds, OpenLoad load) {}

    private static final Story UNEVEN =
            new Story("uneven", RouterLane.Kind.SLEEPING, 9, 5, new OpenLoad(63, 45, 50_000, 0.01, 1));
    private static final Story SLOW =
            new Story("slow", RouterLane.Kind.ONE_SLOW, 9, 5, new OpenLoad(54, 25, 100_000, 0, 1));
    private static final Story STEP =
            new Story("step", RouterLane.Kind.SLEEPING_AND_SCALING, 15, 1, new OpenLoad(100, 25, 100_000, 0, 1));
    private static final Story CALLERS =
            new Story("callers", RouterLane.Kind.SLEEPING, 9, 1, new OpenLoad(288, 25, 25_000, 0, 1));
    private static final Story KILL =
            new Story("kill", RouterLane.Kind.SLEEPING, 9, 1, new OpenLoad(450, 10, 10_000, 0, 1));

    /** Lets the JVMs compile each peer's code, in lanes of its own, so that no other learns a wrong pace. */
    private static final Story WARM_UP =
            new Story("warm-up", RouterLane.Kind.SLEEPING, 3, 1, new OpenLoad(200, 3, 1_000, 0, 1));

    private final BenchMain.Call call;
    private final BenchReport report;
    private final int nodes;
    private final RouterTable table;

    WaitRows(BenchMain.Call call, BenchReport report, int nodes) {
        this.call = call;
        this.report = report;
        this.nodes = nodes;
        String title = "Waits on " + LaneDriver.place(nodes);
        this.table =
                new RouterTable(report, title, "mean ms", "p99 ms", "late %", "unanswered", "actors", "CPUs of all");
    }

    void run() {
        List<List<Story>> shifts = shifts();
        if (shifts.isEmpty()) {
            return;
        }
        try (BenchCluster cluster = LaneDriver.lightCluster()) {
            LaneDriver lanes = new LaneDriver(
                    cluster,
                    LaneDriver.delays(nodes),
                    lanesOf(Stream.concat(Stream.of(WARM_UP), shifts.stream().flatMap(List::stream))
                            .toList()),
                    lane -> lane.row().equals(CALLERS.name()) && lane.peer().hasRouterPerCaller() ? MANY_CALLERS : 1);
            List<RouterLane> warming = lanesOf(List.of(WARM_UP));
            warming.forEach(lane -> lanes.begin(lane, WARM_UP.load()));
            lanes.awaitReplies(warming, WARM_UP.load().seconds(), DRAIN_SECONDS);
            shifts.forEach(shift -> play(shift, lanes, cluster));
        }
        table.end();
    }

    /** The stories that run together. Between nodes, all at once would run out of CPU. */
    private List<List<Story>> shifts() {
        Stream<List<Story>> all = nodes == 1
                ? Stream.of(List.of(UNEVEN, SLOW, STEP, CALLERS))
                : Stream.of(List.of(STEP, CALLERS), List.of(SLOW), List.of(UNEVEN), List.of(KILL));
        return all.map(shift -> shift.stream()
                        .filter(story -> call.includes(story.name()))
                        .toList())
                .filter(shift -> !shift.isEmpty())
                .toList();
    }

    private List<RouterKind> peersOf(Story story) {
        return Stream.of(RouterKind.values())
                .filter(peer -> peer != RouterKind.PULLING_1000 && (!peer.resizes() || story.equals(STEP)))
                .filter(peer ->
                        nodes == 1 || (story.equals(CALLERS) ? peer.hasRouterPerCaller() : peer.worksBetweenNodes()))
                .toList();
    }

    private List<RouterLane> lanesOf(List<Story> stories) {
        return stories.stream()
                .flatMap(story -> peersOf(story).stream().flatMap(peer -> lanesOf(story, peer).stream()))
                .toList();
    }

    private List<RouterLane> lanesOf(Story story, RouterKind peer) {
        List<Integer> hosts = IntStream.range(0, nodes).boxed().toList();
        return IntStream.range(0, call.quick() ? 1 : story.seeds())
                .mapToObj(i -> new RouterLane(
                        story.name(), peer, call.number("--first", 1) + i, hosts, story.actors(), story.kind()))
                .toList();
    }

    private void play(List<Story> shift, LaneDriver lanes, BenchCluster cluster) {
        int warmUpSeconds = call.quick() ? 2 : 5;
        for (Story story : shift) {
            OpenLoad tenth = new OpenLoad(
                    story.load().perSecond() / 10, warmUpSeconds, story.load().micros(), 0, 1);
            lanesOf(List.of(story)).forEach(lane -> lanes.begin(lane, tenth));
        }
        lanes.awaitReplies(lanesOf(shift), warmUpSeconds, 2);
        double longest = 0;
        for (Story story : shift) {
            OpenLoad load = call.quick() ? story.load().lasting(6) : story.load();
            lanesOf(List.of(story)).forEach(lane -> lanes.begin(lane, load));
            longest = Math.max(longest, load.seconds());
        }
        if (shift.contains(KILL)) {
            int beforeSeconds = 2;
            Rig.sleep(Duration.ofSeconds(beforeSeconds));
            lanes.killLastNode();
            lanes.awaitReplies(lanesOf(shift), longest - beforeSeconds, DRAIN_AFTER_KILL_SECONDS);
            reportKill(lanes);
        } else {
            Duration length = Duration.ofSeconds((long) longest);
            CpuUse used = CpuUse.during(cluster.jvms(), () -> Rig.sleep(length));
            lanes.awaitReplies(lanesOf(shift), 0, DRAIN_SECONDS);
            double cpus = used.micros() / 1e6 / used.seconds();
            shift.forEach(story -> reportWaits(story, lanes, cpus));
            lanes.requireCleanLogs();
        }
    }

    private void reportWaits(Story story, LaneDriver lanes, double cpus) {
        List<LaneWaits> swellFirst = new ArrayList<>();
        for (RouterKind peer : peersOf(story)) {
            List<RouterLane> seeds = lanesOf(story, peer);
            LaneWaits waits = lanes.waits(seeds);
            swellFirst.add(waits);
            long unanswered = seeds.stream().mapToLong(lanes::unanswered).sum();
            table.add(
                    story.name(),
                    peer,
                    waits.meanMillis(),
                    waits.p99Millis(),
                    waits.latePercent(),
                    unanswered,
                    lanes.actorsByNode(seeds.getFirst()),
                    cpus);
        }
        if (nodes > 1 && (story.equals(UNEVEN) || story.equals(SLOW))) {
            judge(story.name() + ": mean wait", swellFirst, LaneWaits::meanMillis);
            judge(story.name() + ": p99", swellFirst, LaneWaits::p99Millis);
        }
        if (nodes == 1 && !story.equals(STEP)) {
            double ofPool = swellFirst
                    .get(peersOf(story).indexOf(RouterKind.BALANCING_POOL))
                    .meanMillis();
            report.must(Must.atMost(
                            story.name() + ": mean wait, beside a balancing pool's",
                            "ms",
                            1.2 * ofPool + 1,
                            swellFirst.getFirst().meanMillis())
                    .promised());
        }
        if (nodes == 1 && story.equals(STEP)) {
            double ofResizer =
                    swellFirst.get(peersOf(story).indexOf(RouterKind.RESIZER)).meanMillis();
            report.must(Must.atMost(
                            "step: mean wait, beside half the resizer's",
                            "ms",
                            ofResizer / 2,
                            swellFirst.getFirst().meanMillis())
                    .promised());
        }
    }

    private void judge(String what, List<LaneWaits> swellFirst, ToDoubleFunction<LaneWaits> figure) {
        double best = swellFirst.stream().skip(1).mapToDouble(figure).min().orElseThrow();
        report.must(Must.atMost(
                        what + ", beside the best peer on three nodes",
                        "ms",
                        best,
                        figure.applyAsDouble(swellFirst.getFirst()))
                .promised());
    }

    private void reportKill(LaneDriver lanes) {
        RouterLane swell = lanesOf(KILL, RouterKind.SWELL).getFirst();
        RouterLane group = lanesOf(KILL, RouterKind.GROUP).getFirst();
        for (RouterLane lane : lanesOf(List.of(KILL))) {
            double late = lanes.waits(List.of(lane)).latePercent();
            table.add(KILL.name(), lane.peer(), "-", "-", late, lanes.unanswered(lane), lanes.actorsByNode(lane), "-");
        }
        report.must(Must.atMost("kill: lost, beside a group router", "", (double) lanes.unanswered(group), (double)
                        lanes.unanswered(swell))
                .promised());
    }
}
