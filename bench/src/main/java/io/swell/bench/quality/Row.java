package io.swell.bench.quality;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A row of a table. It combines cells that differ only in their seed; most of its figures are medians. */
record Row(Cell place, List<CellResult> results, CellSummary standing) {

    /** Reversals of the target per hour above which a deployment counts as restless. */
    static final double CALM = 10;

    /** Groups cells into rows, in the order of the first cell of each. */
    static List<Row> of(List<CellResult> results) {
        Map<Cell, List<CellResult>> rows = new LinkedHashMap<>();
        for (CellResult result : results) {
            rows.computeIfAbsent(result.cell().withoutSeed(), place -> new ArrayList<>())
                    .add(result);
        }
        return rows.entrySet().stream()
                .map(row -> new Row(row.getKey(), row.getValue(), CellSummary.of(row.getValue())))
                .toList();
    }

    double medianCost() {
        return Ratios.of(results.stream().mapToDouble(result -> result.own().cost()))
                .median();
    }

    /** The rival that is chosen for most seeds; empty if none is chosen for any. */
    String most(Function<CellResult, Optional<Rival>> choice) {
        return results.stream()
                .flatMap(result -> choice.apply(result).stream())
                .collect(Collectors.groupingBy(Rival::text, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .reduce((one, other) -> other.getValue() > one.getValue() ? other : one)
                .map(Map.Entry::getKey)
                .orElse("");
    }

    boolean isLate() {
        return standing.met() < standing.feasible();
    }

    boolean isDearer() {
        return standing.tuned().median() > 1;
    }

    boolean isRestless() {
        return standing.reversals().max() > CALM;
    }

    /** The respects in which Swell loses here, as text for a table. */
    String losses() {
        int lost = standing.feasible() - standing.met();
        return Stream.of(
                        isLate() ? "late in " + lost + " of " + standing.feasible() : "",
                        isDearer() ? "dearer" : "",
                        isRestless() ? "restless" : "",
                        standing.feasible() == 0 ? "no peer or fixed size meets the goal" : "")
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
