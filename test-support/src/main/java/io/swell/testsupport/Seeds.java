package io.swell.testsupport;

import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Runs a property with many random inputs. The seeds are fixed, so that every run has the same result. */
public final class Seeds {

    private Seeds() {}

    /** Checks the property with the seeds from 1 to {@code tries}. A failure names its seed. */
    public static void check(int tries, Consumer<SplittableRandom> property) {
        for (int seed = 1; seed <= tries; seed++) {
            try {
                property.accept(new SplittableRandom(seed));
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
