package io.swell.cli.simulate;

import io.swell.cli.table.TraceFiles;
import io.swell.cli.table.TraceOptions;
import io.swell.cli.text.Progress;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import io.swell.simulator.MeasuredStarts;
import io.swell.simulator.Trace;
import io.swell.simulator.replay.IdleAdvice;
import io.swell.simulator.replay.IdleAdvisor;
import io.swell.simulator.replay.PastLoad;
import io.swell.simulator.replay.Replayer;
import io.swell.simulator.swell.ClusterSimulation;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RealRun;
import io.swell.simulator.trace.RecordedLoad;
import io.swell.simulator.trace.RequestLimit;
import io.swell.simulator.trace.ServiceLaw;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Recorded load from files, ready to be simulated with several configurations.
 *
 * @param files recorded load, or one table or log
 * @param service times, for load that has none
 * @param columns of a table, by the name that each is to be read as
 * @param coldStart of a replica
 * @param process settings of the controller and of load reports
 * @param warnings receives a sentence for each gap in the load
 */
public record Replay(
        List<Path> files,
        Optional<ServiceLaw> service,
        Map<String, String> columns,
        Duration coldStart,
        SwellSettings process,
        Consumer<String> warnings) {

    /**
     * Reads the load of a deployment.
     *
     * @throws io.swell.shared.input.BadInput if the files have none
     */
    public Replayer of(DeploymentConfig present) {
        TraceOptions options = new TraceOptions(present.id(), service, columns);
        LoadedTrace first = TraceFiles.read(files, options, new SplittableRandom(0), warnings);
        Trace trace = first.trace();
        double end = trace.horizon() > 0 ? trace.horizon() : trace.end();
        return new Replayer(past(draws(first, options), trace.size(), end, first.ran()), present, process, false);
    }

    /**
     * Reads the load of all deployments, and finds those that could do without their last replica.
     *
     * @param sources the files, with the deployment that each belongs to
     */
    public IdleAdvice adviseOnIdle(List<ClusterPlay.Source> sources) {
        if (process.nodePools().isEmpty()) {
            throw BadInput.of(
                    "--config", "must have a pool under swell.node-pools, unless a deployment is named", "none");
        }
        ClusterPlay cluster = new ClusterPlay(process, "--replay", warnings);
        cluster.read(sources, service, columns, new SplittableRandom(0), Progress.NOBODY);
        List<ClusterSimulation.Load> loads =
                cluster.loads(coldStart, Optional.empty(), OptionalInt.empty(), UnaryOperator.identity());
        double end = loads.stream()
                .mapToDouble(
                        each -> Math.max(each.trace().horizon(), each.trace().end()))
                .max()
                .orElseThrow();
        IdleAdvisor advisor = new IdleAdvisor();
        for (ClusterSimulation.Load each : loads) {
            PastLoad load = past(seed -> each.trace(), each.trace().size(), end, Optional.empty());
            advisor.add(new Replayer(load, each.deployment(), process, false));
        }
        return advisor.advice();
    }

    private PastLoad past(IntFunction<Trace> draws, int requests, double end, Optional<RealRun> ran) {
        return new PastLoad(
                draws,
                requests,
                List.of(new PastLoad.Period(0, end, end)),
                Optional.of(coldStart),
                MeasuredStarts.NONE,
                1,
                ran);
    }

    private IntFunction<Trace> draws(LoadedTrace first, TraceOptions options) {
        if (first.counts().isPresent()) {
            RecordedLoad counts = first.counts().get();
            return seed -> counts.trace(service, RequestLimit.ofProcess(), new SplittableRandom(seed));
        }
        if (first.hasService() || !Files.isRegularFile(files.getFirst())) {
            return seed -> first.trace(); // nothing to draw, or a pipe, which can be read only once
        }
        return seed -> TraceFiles.read(files, options, new SplittableRandom(seed), repeated -> {})
                .trace();
    }
}
