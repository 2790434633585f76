package io.swell.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.worker.CallerMain;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures the CPU time that metrics add to a call. One JVM has a node with a metrics registry and one without. They
 * are called in the order with, without, without, with, so that a drift of the machine's speed cancels out. CPU time
 * that the nodes use without calls is subtracted.
 */
final class MetricsCost implements Bench {

    private static final double MOST_PERCENT = 5;

    /** CPU time per call, in microseconds. */
    private final Samples plain = new Samples();

    private final Samples measured = new Samples();
    private final Samples addedPercent = new Samples();

    @Override
    public String question() {
        return "what do metrics add to a call? CPU time per call with and without a registry";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        int calls = 15_000; // so few that the machine's speed hardly changes within a round
        try (ChildJvm caller = ChildJvm.start("caller", CallerMain.class, 1_024)) {
            for (int round = 0; round < (call.quick() ? 4 : 12); round++) {
                call(caller, true, calls, CpuUse.NONE);
                call(caller, false, calls, CpuUse.NONE);
            }
            CpuUse idle = CpuUse.during(List.of(caller), () -> Rig.sleep(Duration.ofSeconds(call.quick() ? 3 : 8)));
            for (int round = 0; round < (call.quick() ? 8 : 60); round++) {
                double first = call(caller, true, calls, idle);
                double without = call(caller, false, calls, idle) + call(caller, false, calls, idle);
                double with = first + call(caller, true, calls, idle);
                plain.add(without / 2);
                measured.add(with / 2);
                addedPercent.add(100 * (with / without - 1));
            }
            caller.requireCleanLog();
        }
        return report();
    }

    private static double call(ChildJvm caller, boolean withMetrics, int calls, CpuUse idle) {
        CpuUse used = CpuUse.during(List.of(caller), () -> {
            JsonNode answer = caller.ask("call", Map.of("metrics", withMetrics, "calls", calls));
            BenchFailure.unless(answer.get("failed").asLong() == 0, "calls failed: " + answer);
        });
        return used.microsAbove(idle) / calls;
    }

    private BenchReport report() {
        BenchReport report = new BenchReport("metrics-cost");
        report.line("Caller, handle, replica and registry in one JVM, 100 concurrent calls. CPU time per call:");
        report.line("without metrics  " + plain.text("%.1f") + " µs");
        report.line("with metrics     " + measured.text("%.1f") + " µs");
        report.line("added            " + addedPercent.text("%.1f") + " %, typically ±"
                + Math.round(addedPercent.spread()) + " from round to round");
        Map<String, Object> figures = report.variant("call");
        figures.put("microsWithout", plain.median());
        figures.put("microsWith", measured.median());
        figures.put("addedPercent", addedPercent.median());
        return report.must(
                Must.atMost("added by metrics", "% of a call's CPU time", MOST_PERCENT, addedPercent.median()));
    }
}
