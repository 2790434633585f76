package io.swell.bench.routers;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import java.util.List;

/** Runs the same actors behind Swell's router and behind Akka's, in the same JVMs. Each missed limit fails the run. */
public final class RouterBench implements Bench {

    private static final List<String> ROWS = List.of(
            "cpu",
            "rate",
            "trips",
            "uneven",
            "slow",
            "step",
            "callers",
            "kill",
            "batch",
            "scatter-gather",
            "steady",
            "calls",
            "stream",
            "long-stream",
            "keys",
            "stream-kill");

    @Override
    public String question() {
        return "How does Swell's router fare beside Akka's routers, pools and work pulling?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        call.requireOnlyOf(ROWS);
        List<Integer> sizes = call.options().containsKey("--jvms") ? List.of(call.number("--jvms", 0)) : List.of(1, 3);
        BenchFailure.unless(List.of(1, 3).containsAll(sizes), "--jvms must be 1 or 3, was: " + sizes.getFirst());
        BenchReport report = new BenchReport(call.name());
        if (call.includes("cpu") || call.includes("rate")) {
            QuickRows.ofRouters(call, report).run();
        }
        if (call.includes("trips")) {
            TripRows.run(call, report);
        }
        sizes.forEach(nodes -> new WaitRows(call, report, nodes).run());
        sizes.forEach(nodes -> new ScalingRows(call, report, nodes).run());
        if (call.includes("calls")) {
            CallBatchRows.run(call, report);
        }
        if (call.includes("stream")) {
            QuickRows.ofStreams(call, report).run();
        }
        if (call.includes("long-stream")) {
            StreamRows.runLong(call, report);
        }
        if (call.includes("keys")) {
            StreamRows.runKeys(call, report);
        }
        if (call.includes("stream-kill")) {
            StreamKills.run(call, report);
        }
        return report;
    }
}
