package io.swell.testsupport;

import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Runs a property with many random inputs. The seeds are fixed, so that every run has the same result. A tenth of them
 * runs by default, and all with {@code -Dtests.release}, which {@code .ci/run all} sets. {@code -Dseeds=N} runs exactly N.
 */
public final class Seeds {

    private Seeds() {}

    /** Checks the property with the seeds from 1 to {@code tries}. A failure names its seed. */
    public static void check(int tries, Consumer<SplittableRandom> property) {
        check(1, tries, seed -> property.accept(new SplittableRandom(seed)));
    }

    /** The same for a property that takes the seed itself. */
    public static void check(long first, int tries, LongConsumer property) {
        int count = Integer.getInteger("seeds", Boolean.getBoolean("tests.release") ? tries : (tries + 9) / 10);
        for (long seed = first; seed < first + count; seed++) {
            try {
                property.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** A number from {@code min} to {@code max}; one of these two in a fifth of the cases, since mistakes gather there. */
    public static int between(SplittableRandom random, int min, int max) {
        return switch (random.nextInt(10)) {
            case 0 -> min;
            case 1 -> max;
            default -> random.nextInt(min, max + 1);
        };
    }
}
