package io.swell.bench.batches;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain.Call;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives batches to a cluster with a node pool, and judges their time and node-seconds by an ideal fleet and by KEDA's rule. */
public final class Batches implements Bench {

    private static final int ROUNDS = 3;
    private static final int SIMULATED_COUNT = 20;
    private static final int REAL_COUNT = 10;
    private static final int QUICK_COUNT = 2;

    @Override
    public String question() {
        return "does queued work get its nodes at once, and give them back? [--simulated] [--verbose] [--seed N]"
                + " [--first N] [--count N] [--only NAMES] [--parallel N] [--rounds N] [--picture FILE]";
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
            BatchTables.requireOfAll(verdicts, report);
            BatchTables.besidePeers(verdicts, report);
        } else {
            int parallel =
                    call.number("--parallel", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
            BenchFailure.unless(parallel >= 1, "--parallel must be at least 1, was: " + parallel);
            compare(call, report);
            if (!batches.isEmpty()) {
                List<Verdict> verdicts = RealBatches.play(batches, parallel, call.has("--verbose"));
                BatchTables.besideIdeal(verdicts, report);
                BatchTables.requireOfMost(verdicts, report);
            }
        }
        return report;
    }

    private static void compare(Call call, BenchReport report) {
        int count = call.number("--rounds", call.has("--only") || call.has("--first") ? 0 : call.quick() ? 1 : ROUNDS);
        if (count <= 0) {
            return;
        }
        List<Round> rounds = new Comparison(call.has("--verbose")).play(count);
        Comparison.report(rounds, report);
        String picture = call.options().get("--picture");
        try {
            if (picture != null) {
                Files.writeString(Path.of(picture), BatchPicture.of(Comparison.usualRun(rounds)));
            }
        } catch (IOException e) {
            report.line("The picture is not written: " + e);
        }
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

    /** The named rows take longest, so they come first. Only a whole simulation has them unasked. */
    static List<BenchBatch> chosen(Call call, int seed) {
        if (call.has("--only")) {
            return Stream.of(call.options().getOrDefault("--only", "").split(",", -1))
                    .map(name -> named(name, seed))
                    .toList();
        }
        int first = call.number("--first", 1);
        int count = call.number(
                "--count", call.quick() ? QUICK_COUNT : call.has("--simulated") ? SIMULATED_COUNT : REAL_COUNT);
        BenchFailure.unless(first >= 1 && count >= 0, "--first must be at least 1, and --count at least 0");
        boolean isWhole = call.has("--simulated") && !call.quick() && !call.has("--first") && !call.has("--count");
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
