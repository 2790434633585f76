package io.swell.bench.idle;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import java.util.List;

/** Shows that a router's idle actors stay, and hold nothing that others need: no thread, no neighbour's heap, and no node. */
public final class IdleActorsBench implements Bench {

    private static final List<String> PARTS = List.of("pool", "crowded");

    @Override
    public String question() {
        return "do the actors that stay after a surge hold threads, a neighbour's heap, or nodes?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        String only = call.options().getOrDefault("--only", String.join(",", PARTS));
        BenchFailure.unless(
                PARTS.containsAll(List.of(only.split(",", -1))),
                "--only must name some of " + PARTS + ", was: " + only);
        int deployments = call.number("--deployments", call.quick() ? 20 : 500);
        BenchFailure.unless(deployments > 0, "--deployments must be at least 1, was: " + deployments);
        BenchReport report = new BenchReport(call.name());
        Runnable crowded = () -> {
            if (call.includes("crowded")) {
                CrowdedNodes.run(call.quick(), report);
            }
        };
        if (call.includes("pool")) {
            try (SurgedPool pool = new SurgedPool(deployments, report)) {
                pool.surgeAndRest();
                crowded.run(); // fills the minutes for which the pool keeps its nodes
                pool.shrink();
            }
        } else {
            crowded.run();
        }
        return report;
    }
}
