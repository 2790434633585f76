package io.swell.bench.slots;

import io.swell.simulator.Backend;
import io.swell.simulator.NumberColumn;
import io.swell.simulator.Trace;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;

/**
 * A simulated service.
 *
 * @param rate mean of the day, per second
 * @param cpu mean seconds that a call computes
 * @param waits by the second of the run, the mean seconds that a call then waits, or holds the backend
 * @param byHand a fixed {@code max-ongoing-requests} that suits it
 */
record KindOfCode(String name, double rate, double cpu, DoubleUnaryOperator waits, Backend backend, int byHand) {

    static final int SECONDS = 6 * 3_600;

    static final List<KindOfCode> ALL = List.of(
            free("waiting", 1_000, 0.002, at -> 0.1, 50),
            free("llm", 20, 0.02, at -> 20, 1_000),
            free("hiccups", 200, 0.01, at -> isHiccup(at) ? 0.8 : 0.2, 80),
            free("slowdown", 300, 0.01, at -> at >= 10_800 && at < 11_400 ? 2 : 0.2, 20),
            free("mixed", 200, 0.03, at -> 0.12, 5),
            free("mostly-computing", 80, 0.1, at -> 0.02, 1),
            free("computing", 40, 0.2, at -> 0, 1),
            free("long", 4, 2, at -> 0, 1),
            new KindOfCode(
                    "pool", 200, 0.005, at -> 0.1, new Backend(10, Double.POSITIVE_INFINITY, Backend.Scope.NODE), 3),
            new KindOfCode(
                    "lock",
                    100,
                    0.005,
                    at -> 0.08,
                    new Backend(1, Double.POSITIVE_INFINITY, Backend.Scope.REPLICA),
                    1));

    /** Of log-normal times whose standard deviation is 0.7 of their mean. */
    private static final double SIGMA = Math.sqrt(Math.log(1.49));

    private static KindOfCode free(String name, double rate, double cpu, DoubleUnaryOperator waits, int byHand) {
        return new KindOfCode(name, rate, cpu, waits, Backend.UNLIMITED, byHand);
    }

    /** Every ten minutes, for 15 s on average. */
    private static boolean isHiccup(double at) {
        return (at + 240) % 600 < 15 * new SplittableRandom((long) ((at + 240) / 600)).nextExponential();
    }

    boolean isContended() {
        return !backend.equals(Backend.UNLIMITED);
    }

    /**
     * Draws the calls. What they wait for drifts in speed within about a minute, by 15 %, or by 5 % for a pool or lock.
     *
     * @param day gives the rate relative to its mean, by the share of the run that has passed
     */
    Trace draw(DoubleUnaryOperator day, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Trace.Builder calls = new Trace.Builder();
        NumberColumn cpus = new NumberColumn();
        double drift = 0;
        for (int second = 0; second < SECONDS; second++) {
            drift += -drift / 60 + (isContended() ? 0.05 : 0.15) * Math.sqrt(2 / 60.0) * random.nextGaussian();
            double wait = waits.applyAsDouble(second) * Math.exp(drift);
            double present = rate * day.applyAsDouble((double) second / SECONDS);
            for (double at = random.nextExponential() / present; at < 1; at += random.nextExponential() / present) {
                double computes = cpu * size(random);
                cpus.add(computes);
                calls.add(second + at, computes + wait * size(random));
            }
        }
        return calls.build().computing(cpus::get);
    }

    private static double size(SplittableRandom random) {
        return Math.exp(SIGMA * random.nextGaussian() - SIGMA * SIGMA / 2);
    }
}
