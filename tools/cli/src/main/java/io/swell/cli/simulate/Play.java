package io.swell.cli.simulate;

import io.swell.cli.simulate.report.Report;
import io.swell.cli.text.Progress;
import io.swell.simulator.Conditions;
import io.swell.simulator.Contender;
import io.swell.simulator.Outcome;
import io.swell.simulator.SetPoint;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import io.swell.simulator.bound.LowerBound;
import io.swell.simulator.frontier.Frontier;
import io.swell.simulator.frontier.FrontierPoint;
import io.swell.simulator.timeline.LoadTimeline;
import io.swell.simulator.timeline.RunTimeline;
import io.swell.simulator.timeline.TimeBuckets;
import io.swell.simulator.trace.LoadedTrace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Simulates one load with each autoscaler that is compared, and keeps the results. */
public final class Play {

    /**
     * What is computed beside one run of each contender.
     *
     * @param bound the lowest possible cost
     * @param sweep runs at several set-points
     * @param timelines the runs over time, for a page
     */
    public record Extras(boolean bound, boolean sweep, boolean timelines) {}

    /** Most buckets, as many as a screen shows. */
    private static final int MOST_BUCKETS = 900;

    private final Extras extras;
    private final LoadedTrace loaded;
    private final Trace trace;
    private final Conditions conditions;
    private final List<Contender> contenders;
    private final Progress progress;
    private final TimeBuckets buckets;
    private final List<Outcome> outcomes = new ArrayList<>();
    private final List<RunTimeline> timelines = new ArrayList<>();

    public Play(
            Extras extras, LoadedTrace loaded, Conditions conditions, List<Contender> contenders, Progress progress) {
        this.extras = extras;
        this.loaded = loaded;
        this.trace = loaded.trace();
        this.conditions = conditions;
        this.contenders = contenders;
        this.progress = progress;
        this.buckets = TimeBuckets.until(Math.max(trace.end(), trace.horizon()), MOST_BUCKETS);
    }

    /** Number of steps of {@link #report}. */
    public static int steps(Extras extras, List<Contender> contenders) {
        int points = contenders.stream()
                .mapToInt(each -> extras.sweep() ? each.setPoints().size() : 0)
                .sum();
        return contenders.size() + points + (extras.bound() ? 1 : 0);
    }

    public Report report(List<Path> files, long seed) {
        for (Contender contender : contenders) {
            progress.step(contender.name());
            outcomes.add(contender.play(trace, conditions, witness()));
        }
        Optional<Frontier> frontier = extras.sweep() ? Optional.of(frontier()) : Optional.empty();
        return new Report(files, loaded, conditions, seed, outcomes, bound(), frontier);
    }

    /** The runs of the contenders over time, in order; only for a page. */
    public List<RunTimeline> timelines() {
        return timelines;
    }

    public LoadTimeline load() {
        return LoadTimeline.of(trace, conditions.capacity(trace), buckets);
    }

    private Witness witness() {
        if (!extras.timelines()) {
            return Witness.NOBODY;
        }
        RunTimeline timeline = new RunTimeline(trace, conditions.sloSeconds(), buckets);
        timelines.add(timeline);
        return timeline;
    }

    private Optional<LowerBound> bound() {
        if (!extras.bound()) {
            return Optional.empty();
        }
        progress.step("lower bound");
        return Optional.of(LowerBound.of(trace, conditions, Outcome.VIOLATION_BUDGET));
    }

    private Frontier frontier() {
        List<FrontierPoint> points = new ArrayList<>();
        for (int i = 0; i < contenders.size(); i++) {
            List<SetPoint> setPoints = contenders.get(i).setPoints();
            if (setPoints.isEmpty()) {
                points.add(new FrontierPoint(OptionalDouble.empty(), outcomes.get(i)));
            }
            for (SetPoint setPoint : setPoints) {
                progress.step(setPoint.contender().name() + " at " + setPoint.value());
                points.add(new FrontierPoint(
                        OptionalDouble.of(setPoint.value()),
                        setPoint.contender().play(trace, conditions)));
            }
        }
        return Frontier.of(points);
    }
}
