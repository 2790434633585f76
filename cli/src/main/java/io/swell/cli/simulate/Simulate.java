package io.swell.cli.simulate;

import io.swell.cli.simulate.page.Page;
import io.swell.cli.simulate.report.OutcomeJson;
import io.swell.cli.simulate.report.OutcomeTable;
import io.swell.cli.simulate.report.Report;
import io.swell.cli.text.Progress;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.input.BadInput;
import io.swell.simulator.Conditions;
import io.swell.simulator.Contender;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.TraceFiles;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Plays one trace with every contender and shows the results. */
public final class Simulate {

    /** Times before this one are seconds since the start of a trace. */
    private static final Instant FIRST_DATE = Instant.parse("1971-01-01T00:00:00Z");

    private final SimulateOptions options;
    private final DeploymentConfig deployment;

    private Simulate(SimulateOptions options, DeploymentConfig deployment) {
        this.options = options;
        this.deployment = deployment;
    }

    /**
     * Reads all input first, then plays.
     *
     * @param out for the table
     * @param err for warnings
     * @param progress receives the progress
     * @return exit code
     * @throws BadInput or InvalidConfiguration with what is wrong, before anything is played
     */
    public static int run(SimulateOptions options, PrintStream out, PrintStream err, Progress progress) {
        SplittableRandom random = new SplittableRandom(options.seed());
        Contenders contenders = new Contenders(options, random.nextDouble());
        List<Contender> all = contenders.all();
        Simulate simulate = new Simulate(options, contenders.deployment());
        Duration slo = contenders.slo();
        try (progress) {
            progress.begin(1 + Play.steps(options, all));
            progress.step("trace");
            LoadedTrace trace = TraceFiles.read(options.traces(), options.reading(), random.split(), err::println);
            if (trace.hasService() && options.reading().service().isPresent()) {
                throw BadInput.of("--service", "must not be given for a trace that has its own service times", "given");
            }
            noteSchedule(simulate.deployment, trace.trace(), err);
            Play play = new Play(options, trace, simulate.conditions(trace.trace(), slo), all, progress);
            Report report = play.report();
            progress.close();
            OutcomeTable.lines(report).forEach(out::println);
            options.json().ifPresent(file -> OutcomeJson.write(file, report));
            options.html().ifPresent(file -> Page.write(file, report, play.load(), play.timelines()));
        }
        return 0;
    }

    private static void noteSchedule(DeploymentConfig deployment, Trace trace, PrintStream err) {
        Instant start = Instant.ofEpochMilli(trace.startMillis());
        if (!deployment.autoscaling().overlays().schedule().isEmpty() && start.isBefore(FIRST_DATE)) {
            err.println("note: the trace has no dates, so the schedule is played as if it began at " + start + ", a "
                    + start.atZone(ZoneOffset.UTC).getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ROOT));
        }
    }

    private Conditions conditions(Trace trace, Duration slo) {
        AutoscalingConfig bounds = deployment.autoscaling();
        int slots = deployment.maxOngoingRequests();
        int warm = options.warmReplicas().orElseGet(() -> Conditions.warmReplicas(trace, slots));
        if (options.warmReplicas().isPresent() && warm > bounds.maxReplicas()) {
            throw BadInput.of("--warm-replicas", "must be at most max-replicas, " + bounds.maxReplicas(), warm);
        }
        return new Conditions(slots, options.coldStart(), slo, bounds.minReplicas(), bounds.maxReplicas(), warm);
    }
}
