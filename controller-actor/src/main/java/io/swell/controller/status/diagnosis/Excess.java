package io.swell.controller.status.diagnosis;

import io.swell.controller.load.account.OutcomeStep;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * A time in which too many requests have fared badly in one way, and too steadily for chance or a single burst.
 *
 * @param steps of that time, the newest first
 * @param share of their requests
 */
public record Excess(List<OutcomeStep> steps, double share) {

    private static final int SHORT_SECONDS = 20;
    private static final int LONG_SECONDS = 60;

    /** At a low rate, the minute is extended until it has so many requests. */
    private static final int FEWEST_REQUESTS = 6;

    /** So many count if they are at least half of all. */
    private static final int FEWEST_BAD = 3;

    /** What only a whole minute shows needs this share. */
    private static final double SHARE_OF_MINUTE = 0.1;

    /** In the last 20 s, or else in the last minute. */
    static Optional<Excess> of(List<OutcomeStep> all, ToDoubleFunction<OutcomeStep> bad, double allowed) {
        List<OutcomeStep> steps =
                all.stream().filter(step -> step.ageSeconds() < SHORT_SECONDS).toList();
        boolean isSteady = 2 * OutcomeStep.SECONDS * ages(steps, bad, allowed / 2).length > SHORT_SECONDS;
        return isSteady && sum(steps, bad) >= Symptoms.NOTABLE_REQUESTS && share(steps, bad) > allowed
                ? Optional.of(new Excess(steps, share(steps, bad)))
                : ofMinute(all, bad, allowed);
    }

    /** Finds what 20 s are too short for: few requests, and bursts that come back. Both halves of the time must show it. */
    static Optional<Excess> ofMinute(List<OutcomeStep> all, ToDoubleFunction<OutcomeStep> bad, double allowed) {
        int size = 0;
        long requests = 0;
        while (size < all.size() && (all.get(size).ageSeconds() <= LONG_SECONDS || requests < FEWEST_REQUESTS)) {
            requests += all.get(size++).requests();
        }
        List<OutcomeStep> steps = all.subList(0, size);
        double share = share(steps, bad);
        double limit = Math.max(SHARE_OF_MINUTE, allowed);
        boolean isExcess = share > limit
                && sum(steps, bad) >= (share >= 0.5 ? FEWEST_BAD : Symptoms.NOTABLE_REQUESTS)
                && steps.get(size - 1).ageSeconds() >= 2 * SHORT_SECONDS
                && share(steps.subList(0, size / 2), bad) > limit / 2
                && share(steps.subList(size / 2, size), bad) > limit / 2
                && goesOn(ages(steps, bad, limit));
        return isExcess ? Optional.of(new Excess(steps, share)) : Optional.empty();
    }

    /** Trouble is over once it has paused for clearly longer than it did before. */
    private static boolean goesOn(int[] ages) {
        int longestPause = 0;
        for (int i = 1; i < ages.length; i++) {
            longestPause = Math.max(longestPause, ages[i] - ages[i - 1]);
        }
        return ages.length > 1
                && ages[ages.length - 1] - ages[0] >= SHORT_SECONDS
                && ages[0] <= 1.5 * longestPause + OutcomeStep.SECONDS;
    }

    /** Of the steps with more than that share. */
    private static int[] ages(List<OutcomeStep> steps, ToDoubleFunction<OutcomeStep> bad, double share) {
        return steps.stream()
                .filter(step -> bad.applyAsDouble(step) > share * step.requests())
                .mapToInt(OutcomeStep::ageSeconds)
                .toArray();
    }

    private static double share(List<OutcomeStep> steps, ToDoubleFunction<OutcomeStep> part) {
        return Math.min(1, sum(steps, part) / Math.max(1, sum(steps, OutcomeStep::requests)));
    }

    private static double sum(List<OutcomeStep> steps, ToDoubleFunction<OutcomeStep> part) {
        double sum = 0;
        for (OutcomeStep step : steps) {
            sum += part.applyAsDouble(step);
        }
        return sum;
    }

    public long requests() {
        return Math.round(sum(steps, OutcomeStep::requests));
    }

    public OutcomeStep.Lost lost() {
        return new OutcomeStep.Lost(
                sum(steps, step -> step.lost().faults()),
                sum(steps, step -> step.lost().timeouts()),
                sum(steps, step -> step.lost().rejected()));
    }

    public int seconds() {
        return Math.max(SHORT_SECONDS, steps.getLast().ageSeconds());
    }
}
