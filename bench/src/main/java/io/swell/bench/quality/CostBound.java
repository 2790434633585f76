package io.swell.bench.quality;

import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.bound.LowerBound;
import java.util.OptionalDouble;

/** A lower bound for the cost of every plan that meets the goal, even one that knows the whole trace. */
@FunctionalInterface
public interface CostBound {

    /** Computes no bound. */
    CostBound UNKNOWN = (trace, conditions) -> OptionalDouble.empty();

    /** The greatest bound that {@link LowerBound} proves. */
    CostBound PROVED = (trace, conditions) ->
            OptionalDouble.of(LowerBound.of(trace, conditions, Score.MOST_LATE).replicaSeconds());

    /** The bound in replica-seconds for plans with at most 1 % late requests; empty if none is computed. */
    OptionalDouble of(Trace trace, Conditions conditions);
}
