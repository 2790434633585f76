package io.swell.bench.batches;

import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import io.swell.simulator.peers.Hpa;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Gives one batch to each {@link RealFleet} in turn, in several rounds, and judges Swell by the medians. */
final class Comparison {

    /** Refused rounds that are played again. */
    private static final int MOST_REFUSED = 2;

    private static final double MOST_OF_IDEAL = 1.2;

    private final BenchBatch batch = BenchBatch.compared();
    private final boolean isVerbose;

    Comparison(boolean isVerbose) {
        this.isVerbose = isVerbose;
    }

    List<Round> play(int count) {
        List<Round> rounds = new ArrayList<>();
        for (int refused = 0; rounds.size() < count; ) {
            // The rounds spread evenly over the time between two of KEDA's syncs.
            Round round = round((rounds.size() + 0.5) / count * Hpa.SYNC_SECONDS);
            if (round.isFair()) {
                rounds.add(round);
            } else {
                String why =
                        "the machine's speed has changed; CPU seconds of the same start: " + round.startCpuSeconds();
                System.out.println("this round is refused, since " + why);
                BenchFailure.unless(++refused <= MOST_REFUSED, why);
            }
        }
        return rounds;
    }

    private Round round(double lead) {
        List<Double> starts = new ArrayList<>();
        Round.Run swell = run("Swell", new RealFleet.OfSwell(), starts);
        Round.Run keda = run("KEDA", new RealFleet.ByKeda(batch, swell.verdict().platform(), lead), starts);
        Round.Run peak = run("peak", new RealFleet.ForPeak(), starts);
        return new Round(swell, keda, peak, starts);
    }

    private Round.Run run(String name, RealFleet fleet, List<Double> starts) {
        try (RealBatch real = new RealBatch(batch, fleet, true, new HashSet<>(), isVerbose)) {
            starts.add(real.startCpuSeconds());
            Verdict verdict = real.play(() -> {});
            System.out.printf(
                    Locale.ROOT,
                    "%s%s: %.1f s, %.0f node-seconds, %d lost; the first node started in %.1f CPU seconds%n",
                    isVerbose ? "\n" + real.story() : "",
                    name,
                    verdict.seconds(),
                    verdict.run().nodeSeconds(),
                    verdict.run().lost(),
                    real.startCpuSeconds());
            return new Round.Run(verdict, real.secondsToFirstJob());
        }
    }

    static void report(List<Round> rounds, BenchReport report) {
        ToDoubleFunction<Round.Run> seconds = run -> run.verdict().seconds();
        ToDoubleFunction<Round.Run> nodeSeconds = run -> run.verdict().run().nodeSeconds();
        TextTable table = new TextTable("fleet", ">last answer", ">node-seconds", ">order to first job", ">lost");
        long lost = 0;
        for (Map.Entry<String, Function<Round, Round.Run>> fleet :
                List.<Map.Entry<String, Function<Round, Round.Run>>>of(
                        Map.entry("Swell", Round::swell),
                        Map.entry("KEDA", Round::keda),
                        Map.entry("peak", Round::peak))) {
            List<Round.Run> runs = rounds.stream().map(fleet.getValue()).toList();
            boolean isFixed = fleet.getKey().equals("peak");
            long its =
                    runs.stream().mapToLong(run -> run.verdict().run().lost()).sum();
            lost += its;
            table.row(
                    fleet.getKey(),
                    spread(runs, seconds),
                    isFixed ? Math.round(RealFleet.MOST_NODES * BenchBatch.HORIZON_SECONDS) : spread(runs, nodeSeconds),
                    isFixed ? "" : spread(runs, Round.Run::toFirstJob),
                    its);
            report.variant(fleet.getKey()).put("seconds", median(runs, seconds));
        }
        List<Round.Run> swell = rounds.stream().map(Round::swell).toList();
        List<Round.Run> keda = rounds.stream().map(Round::keda).toList();
        report.table(table)
                .line(
                        "Medians and ranges, in seconds. The fleet for the peak is charged for ten minutes, by arithmetic.")
                .line("The ideal for Swell's measured start takes "
                        + spread(swell, run -> run.verdict().idealSeconds()) + ".")
                .must(Must.never("jobs lost by the three fleets", lost))
                .must(Must.atMost(
                        "Swell's time, in multiples of the ideal",
                        "",
                        MOST_OF_IDEAL,
                        median(
                                swell,
                                run -> run.verdict().seconds() / run.verdict().idealSeconds())))
                .must(Must.atMost("Swell's time, beside KEDA's", "s", median(keda, seconds), median(swell, seconds)))
                .must(Must.atMost(
                        "Swell's node-seconds, beside KEDA's",
                        "",
                        median(keda, nodeSeconds),
                        median(swell, nodeSeconds)));
    }

    /** Swell's run with the median time. */
    static Verdict usualRun(List<Round> rounds) {
        return rounds.stream()
                .map(round -> round.swell().verdict())
                .sorted(Comparator.comparingDouble(Verdict::seconds))
                .toList()
                .get(rounds.size() / 2);
    }

    private static double median(List<Round.Run> runs, ToDoubleFunction<Round.Run> figure) {
        return runs.stream().mapToDouble(figure).sorted().toArray()[runs.size() / 2];
    }

    private static String spread(List<Round.Run> runs, ToDoubleFunction<Round.Run> figure) {
        double[] all = runs.stream().mapToDouble(figure).sorted().toArray();
        return String.format(Locale.ROOT, "%.1f [%.1f–%.1f]", median(runs, figure), all[0], all[all.length - 1]);
    }
}
