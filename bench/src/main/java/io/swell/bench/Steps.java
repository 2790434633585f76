package io.swell.bench;

import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs the JMH benchmarks of this module. */
final class Steps implements Bench {

    private static final String ALLOCATION = "gc.alloc.rate.norm";

    /** Result of one JMH benchmark. */
    private record Step(String name, double nanos, double error, double bytes) {

        static Step of(RunResult result) {
            String full = result.getParams().getBenchmark();
            String parameters = result.getParams().getParamsKeys().stream()
                    .map(key -> key + "=" + result.getParams().getParam(key))
                    .collect(Collectors.joining(", "));
            String name = full.substring(full.lastIndexOf('.', full.lastIndexOf('.') - 1) + 1);
            var bytes = result.getSecondaryResults().get(ALLOCATION);
            return new Step(
                    parameters.isEmpty() ? name : name + " (" + parameters + ")",
                    result.getPrimaryResult().getScore(),
                    result.getPrimaryResult().getScoreError(),
                    bytes == null ? Double.NaN : bytes.getScore());
        }
    }

    @Override
    public String question() {
        return "how long does a decision take? (JMH)";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        List<Step> steps = new ArrayList<>();
        measured(call.quick()).forEach(result -> steps.add(Step.of(result)));
        BenchReport report = new BenchReport("jmh");
        report.line(
                "Average time of one step, or of one entry if a step handles a whole report. One fork each. ±: 99.9 %");
        report.line(
                "confidence interval over the iterations. Bytes allocated per step are those of JMH's GC profiler.");
        report.line("");
        TextTable table = new TextTable("step", ">ns", ">±", ">bytes allocated");
        for (Step step : steps) {
            table.row(step.name(), number(step.nanos()), number(step.error()), number(step.bytes()));
            Map<String, Object> figures = report.variant(step.name());
            figures.put("nanosPerOperation", step.nanos());
            figures.put("nanosPerOperationError", step.error());
            figures.put("bytesPerOperation", step.bytes());
        }
        report.table(table);
        return report;
    }

    private static Collection<RunResult> measured(boolean quick) {
        Options options = new OptionsBuilder()
                .include("io\\.swell\\..*Bench\\..*")
                .forks(1)
                .jvmArgs("-Xms512m", "-Xmx512m", "-XX:+UseParallelGC")
                .warmupIterations(quick ? 1 : 3)
                .warmupTime(TimeValue.milliseconds(quick ? 300 : 1_000))
                .measurementIterations(quick ? 2 : 8)
                .measurementTime(TimeValue.milliseconds(quick ? 200 : 700))
                .timeUnit(TimeUnit.NANOSECONDS)
                .addProfiler(GCProfiler.class)
                .verbosity(VerboseMode.SILENT)
                .build();
        try {
            return new Runner(options).run();
        } catch (RunnerException e) {
            throw new BenchFailure("JMH did not run: " + e.getMessage(), e);
        }
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
