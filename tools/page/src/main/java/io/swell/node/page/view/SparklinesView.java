package io.swell.node.page.view;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The small charts of some deployments.
 *
 * @param seconds that all steps take together
 */
public record SparklinesView(int seconds, List<Line> lines) {

    /** About as many as a small chart has room for. */
    private static final int MOST_STEPS = 60;

    private static final int FEWEST_STEPS = 15;

    /** The history has steps of 20 s where it is older than five minutes, and gaps in shorter ones. */
    private static final int[] STEP_SECONDS = {2, 4, 20, 40, 60};

    /**
     * One deployment.
     *
     * @param load requests waiting or running on average; null where nothing is known
     * @param capacity requests its running replicas can work on at once; null where it is not known
     */
    public record Line(String name, List<@Nullable Double> load, List<@Nullable Double> capacity) {}

    /** The shortest steps that hold all that is known. */
    public static int stepMillis(long knownMillis) {
        for (int seconds : STEP_SECONDS) {
            if (knownMillis <= seconds * 1_000L * MOST_STEPS) {
                return seconds * 1_000;
            }
        }
        return 60_000;
    }

    /** The number of steps for all known history, so that the charts of a young cluster are full. */
    public static int steps(long knownMillis) {
        long steps = (knownMillis + stepMillis(knownMillis) - 1) / stepMillis(knownMillis);
        return Math.clamp(steps, FEWEST_STEPS, MOST_STEPS);
    }

    /**
     * Creates the charts.
     *
     * @param slots requests that a replica works on at a time, for steps that lack them; 0 if that is not known
     */
    public static SparklinesView of(List<DeploymentHistory> histories, ToIntFunction<DeploymentId> slots) {
        List<Line> lines = new ArrayList<>();
        for (DeploymentHistory history : histories) {
            lines.add(new Line(
                    history.deployment().name(),
                    means(history, Measure.ONGOING, step -> 1),
                    means(
                            history,
                            Measure.RUNNING,
                            step -> history.amount(step, Measure.SLOTS) > 0
                                    ? history.amount(step, Measure.SLOTS) / history.amount(step, Measure.WATCHED)
                                    : slots.applyAsInt(history.deployment()))));
        }
        int seconds = histories.isEmpty()
                ? 0
                : histories.getFirst().stepMillis() * histories.getFirst().steps() / 1_000;
        return new SparklinesView(seconds, lines);
    }

    private static List<@Nullable Double> means(
            DeploymentHistory history, Measure measure, IntToDoubleFunction factors) {
        List<@Nullable Double> means = new ArrayList<>();
        for (int step = 0; step < history.steps(); step++) {
            double watched = history.amount(step, Measure.WATCHED);
            double factor = factors.applyAsDouble(step);
            means.add(
                    watched == 0 || factor == 0
                            ? null
                            : Math.round(100 * factor * history.amount(step, measure) / watched) / 100.0);
        }
        return means;
    }
}
