package io.swell.bench.routers;

import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.routers.LaneCallers.ClosedLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** How many messages one distant actor handles in a second, if enough wait for it. */
final class TripRows {

    /** By node. The first has the callers, and replies reach it at once, so the others' delays are whole round trips. */
    private static final List<Duration> TRIPS =
            Stream.of(0, 1, 5, 20).map(Duration::ofMillis).toList();

    private static final List<Integer> TURN_MILLIS = List.of(25, 1);

    /** The work that is kept under way: many times the longest trip. */
    private static final int BACKLOG_MILLIS = 250;

    private TripRows() {}

    static void run(BenchMain.Call call, BenchReport report) {
        RouterTable table = new RouterTable(report, "Round trips", "messages/s", "% of group's");
        try (BenchCluster cluster = LaneDriver.lightCluster()) {
            LaneDriver lanes = new LaneDriver(
                    cluster,
                    TRIPS,
                    TURN_MILLIS.stream().flatMap(turn -> lanesOf(turn).stream()).toList(),
                    lane -> 1);
            for (int turn : TURN_MILLIS) {
                saturate(lanes, turn, call.quick() ? 1 : 3);
            }
            for (int turn : TURN_MILLIS) {
                saturate(lanes, turn, call.quick() ? 2 : 6);
                double ofGroup = Double.NaN;
                for (RouterLane lane : lanesOf(turn)) {
                    double rate = lanes.perSecond(lane);
                    ofGroup = lane.peer() == RouterKind.GROUP ? rate : ofGroup;
                    table.add(lane.row(), lane.peer(), rate, 100 * rate / ofGroup);
                    if (lane.peer() == RouterKind.SWELL && turn > 1) {
                        report.must(
                                Must.atLeast("rate, " + lane.row(), "% of a group router's", 95, 100 * rate / ofGroup)
                                        .promised());
                    }
                }
            }
            lanes.requireCleanLogs();
        }
        table.end();
    }

    /** With short turns, all peers at once would run out of CPU. */
    private static void saturate(LaneDriver lanes, int turnMillis, double seconds) {
        List<RouterLane> all = lanesOf(turnMillis);
        List<List<RouterLane>> shifts = turnMillis > 1
                ? List.of(all)
                : all.stream()
                        .map(RouterLane::peer)
                        .distinct()
                        .map(peer ->
                                all.stream().filter(lane -> lane.peer() == peer).toList())
                        .toList();
        ClosedLoad load = new ClosedLoad(BACKLOG_MILLIS / turnMillis, seconds / shifts.size(), 1_000 * turnMillis, 5);
        for (List<RouterLane> shift : shifts) {
            shift.forEach(lane -> lanes.begin(lane, load));
            lanes.requireReplies(shift, load.seconds());
        }
    }

    /** The group router is the first of each trip. */
    private static List<RouterLane> lanesOf(int turnMillis) {
        List<RouterLane> lanes = new ArrayList<>();
        for (int node = 1; node < TRIPS.size(); node++) {
            String row = "turn-" + turnMillis + "ms-trip-" + TRIPS.get(node).toMillis() + "ms";
            for (RouterKind peer : List.of(RouterKind.GROUP, RouterKind.SWELL, RouterKind.PULLING_1000)) {
                lanes.add(new RouterLane(row, peer, 1, List.of(node), 1, RouterLane.Kind.SLEEPING));
            }
        }
        return lanes;
    }
}
