package io.swell.bench.quality.workload;

import io.swell.simulator.Trace;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * A kind of load, with a trace for each seed.
 *
 * @param name of the family its cells belong to
 * @param isRandom whether another seed gives another trace
 */
public record Workload(String name, boolean isRandom, Recipe recipe) {

    /** Creates a trace. Everything random in it is drawn from {@code random}. */
    @FunctionalInterface
    public interface Recipe {
        Trace make(RandomGenerator random);
    }

    /**
     * The trace for a seed. The same seed always gives the same trace.
     *
     * @throws io.swell.shared.input.BadInput if the load is recorded and its recording cannot be read
     */
    public Trace trace(int seed) {
        return recipe.make(new SplittableRandom(31L * name.hashCode() + seed));
    }
}
