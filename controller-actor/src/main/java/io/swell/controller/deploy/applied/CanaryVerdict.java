package io.swell.controller.deploy.applied;

import io.swell.shared.protocol.ControllerCommand.Calls;
import java.util.Locale;

/**
 * Decides whether a canary fails more often than the present configuration, beyond what chance explains (Fisher's exact test).
 *
 * @param state whether the trial continues, or how it ended
 * @param why in a sentence
 */
public record CanaryVerdict(State state, String why) {

    /** State of a trial. */
    public enum State {
        RUNS,
        PASSED,
        FAILED
    }

    /** Small, since the test is repeated every second: chance should hardly ever end a trial. */
    private static final double AT_ONCE = 0.001;

    private static final double AT_THE_END = 0.05;

    /** Fewer calls do not suffice for a verdict. */
    static final int FEWEST_CALLS = 20;

    /**
     * Decides by the calls counted so far.
     *
     * @param trouble why no replica can run it; empty if it can
     * @param timeIsOver whether the trial has lasted as long as it should
     */
    public static CanaryVerdict of(Calls tried, Calls others, String trouble, boolean timeIsOver) {
        if (!trouble.isEmpty()) {
            return new CanaryVerdict(State.FAILED, "its first replica failed: " + trouble);
        }
        String compared = "%s of %d calls to the new configuration failed, and %s of %d others"
                .formatted(share(tried), tried.ended(), share(others), others.ended());
        double chance = chanceOfSoMany(tried, others);
        if (chance < AT_ONCE || (timeIsOver && chance < AT_THE_END)) {
            return new CanaryVerdict(State.FAILED, compared);
        }
        if (!timeIsOver) {
            return new CanaryVerdict(State.RUNS, compared);
        }
        return tried.ended() < FEWEST_CALLS
                ? new CanaryVerdict(
                        State.FAILED,
                        "only %d calls went to the new configuration, and %d are needed: give it more time or a larger share"
                                .formatted(tried.ended(), FEWEST_CALLS))
                : new CanaryVerdict(State.PASSED, compared);
    }

    /** The same for another reason: no call could reach the new configuration. An empty text changes nothing. */
    public CanaryVerdict withShortage(String shortage) {
        return shortage.isEmpty()
                ? this
                : new CanaryVerdict(
                        state, "no node has capacity for a replica with the new configuration: " + shortage);
    }

    private static String share(Calls calls) {
        double percent = calls.ended() == 0 ? 0 : 100.0 * calls.failed() / calls.ended();
        return percent == Math.rint(percent) ? (long) percent + " %" : String.format(Locale.ROOT, "%.1f %%", percent);
    }

    /** Probability that chance alone puts at least so many of all failures on the tried calls (hypergeometric distribution). */
    static double chanceOfSoMany(Calls tried, Calls others) {
        long calls = tried.ended() + others.ended();
        long failures = tried.failed() + others.failed();
        long most = Math.min(failures, tried.ended());
        double all = lnChoose(calls, tried.ended());
        double chance = 0;
        for (long fallen = tried.failed(); fallen <= most; fallen++) {
            double one =
                    Math.exp(lnChoose(failures, fallen) + lnChoose(calls - failures, tried.ended() - fallen) - all);
            chance += one;
            if (one < chance * 1e-9) {
                break; // what follows is smaller still
            }
        }
        return Math.min(1, chance);
    }

    /** Natural logarithm of the binomial coefficient; minus infinity if it is 0. */
    private static double lnChoose(long all, long chosen) {
        return chosen < 0 || chosen > all
                ? Double.NEGATIVE_INFINITY
                : lnFactorial(all) - lnFactorial(chosen) - lnFactorial(all - chosen);
    }

    /** By Stirling's series, whose error is below 1e-10 from 10 on. */
    private static double lnFactorial(long n) {
        if (n < 10) {
            double product = 1;
            for (long i = 2; i <= n; i++) {
                product *= i;
            }
            return Math.log(product);
        }
        double x = n;
        return x * Math.log(x)
                - x
                + Math.log(2 * Math.PI * x) / 2
                + 1 / (12 * x)
                - 1 / (360 * x * x * x)
                + 1 / (1_260 * Math.pow(x, 5));
    }
}
