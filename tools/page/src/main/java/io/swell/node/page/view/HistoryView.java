package io.swell.node.page.view;

import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One deployment over time, in columns that a chart takes as they are: one value per step, oldest first, null where no
 * controller watched.
 *
 * @param at when each step begins, in seconds since 1970
 * @param until when the last one ends
 * @param arrivals requests per second
 * @param late requests that waited too long, per second, as are the two after it
 * @param queued requests waiting, on average
 * @param working requests at replicas, on average
 * @param target replicas, on average, as are the three after it
 * @param slots of each replica
 * @param cpu processors that all replicas used
 */
public record HistoryView(
        List<Long> at,
        double until,
        List<@Nullable Double> arrivals,
        List<@Nullable Double> late,
        List<@Nullable Double> failures,
        List<@Nullable Double> rejections,
        List<@Nullable Double> queued,
        List<@Nullable Double> working,
        List<@Nullable Double> target,
        List<@Nullable Double> running,
        List<@Nullable Double> starting,
        List<@Nullable Double> draining,
        List<@Nullable Double> slots,
        List<@Nullable Double> cpu) {

    private static final double DECIMALS = 1_000;

    /**
     * Of parts that follow each other.
     *
     * @param knownMillis until when everything is known
     */
    public static HistoryView of(List<DeploymentHistory> parts, long knownMillis) {
        List<Long> at = new ArrayList<>();
        for (DeploymentHistory part : parts) {
            for (int step = 0; step < part.steps(); step++) {
                at.add((part.startMillis() + (long) step * part.stepMillis()) / 1_000);
            }
        }
        List<@Nullable Double> ongoing = means(parts, Measure.ONGOING);
        List<@Nullable Double> queued = means(parts, Measure.QUEUED);
        List<@Nullable Double> working = new ArrayList<>();
        for (int i = 0; i < ongoing.size(); i++) {
            @Nullable Double all = ongoing.get(i);
            @Nullable Double waiting = queued.get(i);
            working.add(all == null || waiting == null ? null : rounded(Math.max(0, all - waiting)));
        }
        return new HistoryView(
                at,
                knownMillis / 1e3,
                means(parts, Measure.ARRIVALS),
                means(parts, Measure.LATE),
                means(parts, Measure.FAILURES),
                means(parts, Measure.REJECTIONS),
                queued,
                working,
                means(parts, Measure.TARGET),
                means(parts, Measure.RUNNING),
                means(parts, Measure.STARTING),
                means(parts, Measure.DRAINING),
                means(parts, Measure.SLOTS),
                means(parts, Measure.CPU));
    }

    private static List<@Nullable Double> means(List<DeploymentHistory> parts, Measure measure) {
        List<@Nullable Double> means = new ArrayList<>();
        for (DeploymentHistory part : parts) {
            for (int step = 0; step < part.steps(); step++) {
                double watched = part.amount(step, Measure.WATCHED);
                means.add(watched == 0 ? null : rounded(part.amount(step, measure) / watched));
            }
        }
        return means;
    }

    private static double rounded(double value) {
        return Math.round(value * DECIMALS) / DECIMALS;
    }
}
