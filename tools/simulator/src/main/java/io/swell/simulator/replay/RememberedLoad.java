package io.swell.simulator.replay;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import io.swell.shared.protocol.history.ReplayHistory;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.simulator.MeasuredStarts;
import io.swell.simulator.trace.RealRun;
import io.swell.simulator.trace.RecordedCpu;
import io.swell.simulator.trace.RecordedLoad;
import io.swell.simulator.trace.RecordedSpan;
import io.swell.simulator.trace.RequestLimit;
import io.swell.simulator.trace.ServiceShape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Turns the history that a controller keeps into load for a replay. Arrivals and service times come from the {@link ReplayHistory}.
 * Until that has a service time, it is estimated from the steps of the charts.
 */
public final class RememberedLoad {

    /** A step of the charts in which a controller was running. */
    private record Step(DeploymentHistory part, int index) {

        long fromMillis() {
            return part.startMillis() + (long) index * part.stepMillis();
        }

        /** If the controller began within this step, when that was; to the second, as arrivals are counted. */
        long watchedFromMillis(long knownMillis) {
            long toMillis = Math.min(knownMillis, fromMillis() + part.stepMillis());
            long unwatchedMillis = toMillis - fromMillis() - Math.round(amount(Measure.WATCHED) * 1_000);
            return fromMillis() + Math.max(0, unwatchedMillis) / 1_000 * 1_000;
        }

        double amount(Measure measure) {
            return part.amount(index, measure);
        }

        double mean(Measure measure) {
            return amount(measure) / amount(Measure.WATCHED);
        }
    }

    private final DeploymentId deployment;
    private final List<Step> steps;
    private final ReplayHistory fine;
    private final long startMillis;
    private final long knownMillis;

    /** @param history the answer to {@link io.swell.shared.protocol.HistoryCommand.GetHistory#forReplay} */
    public RememberedLoad(DeploymentId deployment, HistoryAnswer history) {
        this.deployment = deployment;
        this.knownMillis = history.knownMillis();
        this.steps = history.found().stream()
                .flatMap(part -> IntStream.range(0, part.steps()).mapToObj(index -> new Step(part, index)))
                .filter(step -> step.amount(Measure.WATCHED) > 0)
                .toList();
        // Not the start of the first step, which moves when steps become coarse: adaptive would learn from the idle
        // time.
        this.startMillis = steps.isEmpty() ? knownMillis : steps.getFirst().watchedFromMillis(knownMillis);
        float[] none = {};
        this.fine = history.replays().stream()
                .findFirst()
                .orElse(new ReplayHistory(
                        deployment, startMillis, new int[0], none, none, none, List.of(), 0, Optional.empty()));
    }

    /** Start of the load, in milliseconds since 1970. */
    public long startMillis() {
        return startMillis;
    }

    /** The load; drawing it fails if there is no request, or more than the limit. */
    public PastLoad load(RequestLimit limit) {
        List<RecordedSpan> spans = new ArrayList<>(RecordedSpan.withJumps(countedArrivals()));
        List<RecordedSpan> measured = measuredService();
        spans.addAll(measured.isEmpty() ? estimatedService() : measured);
        double[] weights = IntStream.range(0, fine.serviceWeights().length)
                .mapToDouble(bucket -> fine.serviceWeights()[bucket])
                .toArray();
        RecordedLoad counts = new RecordedLoad(
                deployment,
                startMillis,
                spans,
                new ServiceShape(weights),
                cpu(),
                fine.actor().orElse(ActorUse.NONE));
        return new PastLoad(
                seed -> counts.trace(Optional.empty(), limit, new SplittableRandom(seed)),
                counts.requests(),
                steps.stream()
                        .map(step -> new PastLoad.Period(from(step), to(step), step.amount(Measure.WATCHED)))
                        .toList(),
                coldStart(),
                new MeasuredStarts(fine.starts().stream()
                        .map(start -> new MeasuredStarts.Measured(
                                seconds(start.second() * 1_000 - start.millis()), start.millis() / 1e3))
                        .toList()),
                Math.max(1, fine.handles()),
                Optional.of(ran()));
    }

    private List<RecordedSpan> countedArrivals() {
        List<RecordedSpan> spans = new ArrayList<>();
        for (int i = 0; i < fine.arrivals().length; i++) {
            double from = seconds(fine.startMillis()) + i;
            if (from >= 0 && fine.arrivals()[i] > 0) {
                spans.add(new RecordedSpan(from, from + 1, fine.arrivals()[i], 0, 0));
            }
        }
        return spans;
    }

    private List<RecordedSpan> measuredService() {
        List<RecordedSpan> spans = new ArrayList<>();
        double length = ReplayHistory.SERVICE_STEP_MILLIS / 1e3;
        for (int i = 0; i < fine.ends().length; i++) {
            double from = seconds(fine.startMillis()) + i * length;
            if (fine.ends()[i] > 0) {
                spans.add(new RecordedSpan(from, from + length, 0, fine.ends()[i], fine.serviceSeconds()[i]));
            }
        }
        return spans;
    }

    /** Requests that reached a replica are the accepted ones less the growth of the queue. */
    private List<RecordedSpan> estimatedService() {
        List<RecordedSpan> spans = new ArrayList<>();
        double queued = steps.isEmpty() ? 0 : steps.getFirst().mean(Measure.QUEUED);
        for (Step step : steps) {
            double growth = step.mean(Measure.QUEUED) - queued;
            queued += growth;
            double ends = step.amount(Measure.ARRIVALS) - step.amount(Measure.REJECTIONS) - growth;
            double busy = Math.max(0, step.amount(Measure.ONGOING) - step.amount(Measure.QUEUED));
            spans.add(new RecordedSpan(from(step), to(step), 0, ends, busy));
        }
        return spans;
    }

    /** Without measured starts: replica-seconds spent on starting, divided by the replicas that were added. */
    private Optional<Duration> coldStart() {
        if (!fine.starts().isEmpty()) {
            return Optional.of(Duration.ofMillis(fine.starts().getFirst().millis()));
        }
        double started = IntStream.range(1, steps.size())
                .mapToDouble(i -> Math.max(
                        0, steps.get(i).mean(Measure.RUNNING) - steps.get(i - 1).mean(Measure.RUNNING)))
                .sum();
        return started < 1
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.round(1_000 * total(Measure.STARTING) / started)));
    }

    private RealRun ran() {
        return new RealRun(
                steps.isEmpty() ? 0 : firstTarget(steps.getFirst()),
                total(Measure.RUNNING) + total(Measure.STARTING) + total(Measure.DRAINING),
                Math.min(1, total(Measure.LATE) / Math.max(1, total(Measure.ARRIVALS))),
                0);
    }

    /** The target at the start: the mean of the first step, less the replicas that were ordered later in it. */
    private int firstTarget(Step first) {
        double addedSeconds = fine.starts().stream()
                .mapToDouble(start -> seconds(start.second() * 1_000 - start.millis()))
                .filter(ordered -> ordered > 1 && ordered < to(first))
                .map(ordered -> to(first) - ordered)
                .sum();
        return (int)
                Math.max(0, Math.round((first.amount(Measure.TARGET) - addedSeconds) / first.amount(Measure.WATCHED)));
    }

    private double total(Measure measure) {
        return steps.stream().mapToDouble(step -> step.amount(measure)).sum();
    }

    private double from(Step step) {
        return Math.max(0, seconds(step.fromMillis()));
    }

    private double to(Step step) {
        return seconds(Math.min(knownMillis, step.fromMillis() + step.part().stepMillis()));
    }

    private double seconds(long millis) {
        return (millis - startMillis) / 1e3;
    }

    private RecordedCpu cpu() {
        List<Step> measured =
                steps.stream().filter(step -> step.amount(Measure.CPU) > 0).toList();
        return new RecordedCpu(
                measured.stream()
                        .mapToDouble(step -> Math.max(0, step.amount(Measure.ONGOING) - step.amount(Measure.QUEUED)))
                        .sum(),
                measured.stream().mapToDouble(step -> step.amount(Measure.CPU)).sum(),
                measured.stream()
                        .mapToDouble(step -> step.amount(Measure.CPU_WAIT))
                        .sum(),
                measured.stream()
                        .mapToDouble(step -> step.mean(Measure.CPU))
                        .max()
                        .orElse(0));
    }
}
