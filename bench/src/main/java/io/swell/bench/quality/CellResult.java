package io.swell.bench.quality;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The results of Swell, its peers and the best fixed size in one cell.
 *
 * @param own Swell's run
 * @param stock each peer with default settings, whether it meets the goal or not
 * @param tuned each peer at its cheapest set-point that meets the goal; peers without one are left out
 * @param fixed the smallest fixed number of replicas that meets the goal; empty if none does
 * @param bound lower bound for the cost of any plan that meets the goal; empty if none was computed
 */
public record CellResult(
        Cell cell, Score own, List<Rival> stock, List<Rival> tuned, Optional<Rival> fixed, OptionalDouble bound) {

    public CellResult {
        stock = List.copyOf(stock);
        tuned = List.copyOf(tuned);
    }

    Optional<Rival> bestTuned() {
        return Rival.cheapestWithin(tuned);
    }

    Optional<Rival> bestStock() {
        return Rival.cheapestWithin(stock);
    }

    /** Whether a tuned peer or a fixed size meets the goal. Both are chosen with hindsight. */
    boolean isFeasible() {
        return bestTuned().isPresent() || fixed.isPresent();
    }

    /** Whether a tuned peer meets the goal. A fixed size does not count, as it does not follow the load. */
    boolean isTunable() {
        return bestTuned().isPresent();
    }

    /** Whether Swell misses the SLO although a tuned peer or a fixed size meets it. */
    boolean isLost() {
        return isFeasible() && !own.isWithin();
    }

    /** Swell's cost as a multiple of the rival's; empty unless both meet the SLO. */
    OptionalDouble costOver(Optional<Rival> rival) {
        return own.isWithin() && rival.isPresent() && rival.get().score().isWithin()
                ? OptionalDouble.of(own.cost() / rival.get().score().cost())
                : OptionalDouble.empty();
    }

    OptionalDouble costOverBound() {
        return own.isWithin() && bound.isPresent()
                ? OptionalDouble.of(own.cost() / bound.getAsDouble())
                : OptionalDouble.empty();
    }
}
