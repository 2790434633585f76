package io.swell.bench;

import io.swell.bench.worker.BenchServices;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Benchmarks batching: two replicas of a model that takes the same time for any batch of up to 16, called from one of two JVMs. */
final class Batches implements Bench {

    private static final double LEAST_GAIN = 10;

    /** For waking the thread that waits. */
    private static final double MARGIN_MILLIS = 1;

    @Override
    public String question() {
        return "what do batches gain under load, and what do they cost a lone request?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        Duration length = Duration.ofSeconds(call.quick() ? 3 : 10);
        try (CallNodes nodes = CallNodes.withOptions(List.of())) {
            for (String kind : List.of("single", "batched")) {
                Rig.await(kind + " to be answered", () -> nodes.isReady(kind, "any"));
                nodes.cost(kind, "any", 64, length);
            }
            double single = nodes.cost("single", "any", 64, length).callsPerSecond();
            double batched = nodes.cost("batched", "any", 64, length).callsPerSecond();
            double singleMillis = 1_000 / nodes.cost("single", "any", 1, length).callsPerSecond();
            double batchedMillis =
                    1_000 / nodes.cost("batched", "any", 1, length).callsPerSecond();

            BenchReport report = new BenchReport("batches");
            TextTable table = new TextTable("", ">answers/s per replica", ">lone request, ms");
            table.row("one at a time", text(single / 2), text(singleMillis));
            table.row("batches", text(batched / 2), text(batchedMillis));
            report.must(Must.atLeast("batches under load", "times the answers", LEAST_GAIN, batched / single));
            report.must(Must.atMost(
                    "a lone request",
                    "ms longer",
                    BenchServices.WAIT_MILLIS + MARGIN_MILLIS,
                    batchedMillis - singleMillis));
            return report.table(table);
        }
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
