package io.swell.bench.batches;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain.Call;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives drawn batches to a cluster with a node pool, and judges their time and node-seconds by an ideal fleet. */
public final class Batches implements Bench {

    private static final int COUNT = 20;
    private static final int QUICK_COUNT = 2;

    @Override
    public String question() {
        return "does queued work get its nodes at once, and give them back? [--simulated] [--verbose] [--seed N]"
                + " [--first N] [--count N] [--only NAMES] [--parallel N]";
    }

    @Override
    public BenchReport run(Call call) {
        int seed = call.number("--seed", 1);
        List<BenchBatch> batches = chosen(call, seed);
        System.out.println("seed " + seed);
        BenchReport report = new BenchReport("batches");
        if (call.has("--simulated")) {
            List<Verdict> verdicts = simulate(batches, call.has("--verbose"));
            BatchTables.besideIdeal(verdicts, report);
            BatchTables.besidePeers(verdicts, report);
        } else {
            int parallel = call.number("--parallel", Runtime.getRuntime().availableProcessors());
            BenchFailure.unless(parallel >= 1, "--parallel must be at least 1, was: " + parallel);
            BatchTables.besideIdeal(RealBatches.play(batches, parallel, call.has("--verbose")), report);
        }
        return report;
    }

    private static List<Verdict> simulate(List<BenchBatch> batches, boolean isVerbose) {
        List<Verdict> verdicts = new ArrayList<>();
        for (BenchBatch batch : batches) {
            Timeline timeline = new Timeline(batch);
            verdicts.add(SimulatedBatch.play(batch, timeline));
            if (isVerbose) {
                System.out.println(timeline.text());
            }
        }
        return verdicts;
    }

    /** The named rows take longest, so they come first. They are left out if only some numbers are asked for. */
    static List<BenchBatch> chosen(Call call, int seed) {
        if (call.has("--only")) {
            return Stream.of(call.options().getOrDefault("--only", "").split(",", -1))
                    .map(name -> named(name, seed))
                    .toList();
        }
        int first = call.number("--first", 1);
        int count = call.number("--count", call.quick() ? QUICK_COUNT : COUNT);
        BenchFailure.unless(first >= 1 && count >= 1, "--first and --count must be at least 1");
        boolean isWhole = !call.quick() && !call.has("--first") && !call.has("--count");
        return Stream.concat(
                        isWhole ? Stream.of(BenchBatch.step(), BenchBatch.patient()) : Stream.empty(),
                        IntStream.range(first, first + count).mapToObj(number -> Drawing.batch(seed, number)))
                .toList();
    }

    private static BenchBatch named(String name, int seed) {
        return switch (name) {
            case "step" -> BenchBatch.step();
            case "patient" -> BenchBatch.patient();
            default -> {
                BenchFailure.unless(
                        name.matches("[1-9]\\d{0,5}"), "--only takes step, patient and numbers from 1, was: " + name);
                yield Drawing.batch(seed, Integer.parseInt(name));
            }
        };
    }
}
