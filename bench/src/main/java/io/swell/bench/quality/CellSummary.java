package io.swell.bench.quality;

import java.util.Collection;
import java.util.OptionalDouble;
import java.util.function.Function;

/**
 * Swell's results over many cells. Each seed counts as a separate cell.
 *
 * @param cells number of all cells
 * @param feasible cells in which a tuned peer or a fixed size meets the goal, with at most 1 % late requests
 * @param met feasible cells in which Swell meets the goal, too
 * @param tunable feasible cells in which a tuned peer meets the goal, not only a fixed size
 * @param tunableMet tunable cells in which Swell meets the goal, too
 * @param late share of late requests in each cell, 0 to 1
 * @param tuned Swell's cost as a multiple of the best tuned peer's, for cells in which both meet the SLO
 * @param stock the same for the best peer with default settings
 * @param fixed the same for the best fixed size
 * @param bound Swell's cost as a multiple of the lower bound, for cells in which Swell meets the goal
 * @param reversals of the target per hour, in each cell
 */
public record CellSummary(
        int cells,
        int feasible,
        int met,
        int tunable,
        int tunableMet,
        Ratios late,
        Ratios tuned,
        Ratios stock,
        Ratios fixed,
        Ratios bound,
        Ratios reversals) {

    public static CellSummary of(Collection<CellResult> results) {
        int feasible = (int) results.stream().filter(CellResult::isFeasible).count();
        int lost = (int) results.stream().filter(CellResult::isLost).count();
        return new CellSummary(
                results.size(),
                feasible,
                feasible - lost,
                (int) results.stream().filter(CellResult::isTunable).count(),
                (int) results.stream()
                        .filter(result -> result.isTunable() && !result.isLost())
                        .count(),
                Ratios.of(results.stream().mapToDouble(result -> result.own().late())),
                present(results, result -> result.costOver(result.bestTuned())),
                present(results, result -> result.costOver(result.bestStock())),
                present(results, result -> result.costOver(result.fixed())),
                present(results, CellResult::costOverBound),
                Ratios.of(results.stream().mapToDouble(result -> result.own().reversalsPerHour())));
    }

    /** Share of the feasible cells in which Swell meets the goal, 0 to 1; NaN if no cell is feasible. */
    public double shareMet() {
        return feasible == 0 ? Double.NaN : met / (double) feasible;
    }

    /** Share of the tunable cells in which Swell meets the goal, 0 to 1; NaN if no cell is tunable. */
    public double shareOfTunableMet() {
        return tunable == 0 ? Double.NaN : tunableMet / (double) tunable;
    }

    private static Ratios present(Collection<CellResult> results, Function<CellResult, OptionalDouble> figure) {
        return Ratios.of(results.stream()
                .map(figure)
                .filter(OptionalDouble::isPresent)
                .mapToDouble(OptionalDouble::getAsDouble));
    }
}
