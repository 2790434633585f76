package io.swell.bench.routers;

import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.routers.LaneCallers.OpenLoad;
import java.util.List;

/** The memory of a long stream, and the waits of messages with keys. */
final class StreamRows {

    private static final int ELEMENTS = 10_000_000;
    private static final int HEAP_MEBIBYTES = 256;
    private static final double LONGEST_SECONDS = 600;

    /** It keeps 3.2 of 8 actors busy, and the first key half of one. */
    private static final OpenLoad UNEVEN = new OpenLoad(160, 30, 20_000, 0, 1);

    /** One and a half times what one actor can do. */
    private static final OpenLoad HOT = new OpenLoad(75, 10, 20_000, 0, 1);

    private StreamRows() {}

    static void runLong(BenchMain.Call call, BenchReport report) {
        int elements = call.quick() ? ELEMENTS / 100 : ELEMENTS;
        RouterLane lane = new RouterLane("long", RouterKind.SWELL, 1, List.of(0), 1, RouterLane.Kind.QUICK_AND_SCALING);
        try (BenchCluster cluster = new BenchCluster(LaneNode.class, HEAP_MEBIBYTES, List.of())) {
            LaneDriver lanes = new LaneDriver(cluster, LaneDriver.delays(1), List.of(lane), _ -> 1);
            lanes.beginStream(lane, elements, LONGEST_SECONDS);
            boolean hasEnded = lanes.awaitReplies(List.of(lane), 0, LONGEST_SECONDS);
            RouterTable table = new RouterTable(
                    report, "A stream in a heap of " + HEAP_MEBIBYTES + " MiB", "elements", "s", "actors");
            table.add(lane.row(), lane.peer(), lanes.sent(lane), lanes.seconds(lane), lanes.actors(lane));
            table.end();
            report.must(Must.never("a long stream: missing", hasEnded ? elements - lanes.sent(lane) : elements));
            lanes.requireCleanLogs();
        }
    }

    static void runKeys(BenchMain.Call call, BenchReport report) {
        int seed = call.number("--first", 1);
        RouterLane hashing = new RouterLane(
                "uneven-keys", RouterKind.HASHING_POOL, seed, List.of(0), 8, RouterLane.Kind.UNEVEN_KEYS);
        RouterLane ordered =
                new RouterLane("uneven-keys", RouterKind.SWELL, seed, List.of(0), 8, RouterLane.Kind.UNEVEN_KEYS);
        RouterLane hot = new RouterLane("hot-key", RouterKind.SWELL, seed, List.of(0), 1, RouterLane.Kind.HOT_KEY);
        List<RouterLane> uneven = List.of(hashing, ordered);
        try (BenchCluster cluster = LaneDriver.lightCluster()) {
            LaneDriver lanes = new LaneDriver(cluster, LaneDriver.delays(1), List.of(hashing, ordered, hot), _ -> 1);
            for (OpenLoad load : List.of(UNEVEN.lasting(3), call.quick() ? UNEVEN.lasting(5) : UNEVEN)) {
                uneven.forEach(lane -> lanes.begin(lane, load));
                lanes.requireReplies(uneven, load.seconds());
            }
            lanes.begin(hot, HOT);
            lanes.requireReplies(List.of(hot), HOT.seconds());
            RouterTable table = new RouterTable(report, "Order by key", "mean ms", "p99 ms", "actors");
            for (RouterLane lane : List.of(hashing, ordered, hot)) {
                LaneWaits waits = lanes.waits(List.of(lane));
                table.add(lane.row(), lane.peer(), waits.meanMillis(), waits.p99Millis(), lanes.actors(lane));
            }
            table.end();
            double ofHashing = lanes.waits(List.of(hashing)).meanMillis();
            report.must(Must.atMost(
                                    "uneven keys, mean wait",
                                    "ms",
                                    ofHashing / 2,
                                    lanes.waits(List.of(ordered)).meanMillis())
                            .promised())
                    .must(Must.never("a hot key: further actors", lanes.actors(hot) - 1));
            lanes.requireCleanLogs();
        }
    }
}
