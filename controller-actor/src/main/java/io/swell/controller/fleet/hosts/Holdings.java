package io.swell.controller.fleet.hosts;

import io.swell.shared.config.ResourceAmounts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the replicas of one host hold. Replicas that are alike are counted together: a node may have thousands of quiet ones, and its sums
 * are needed after each placement. Unlike running sums, counts gather no rounding errors.
 */
final class Holdings {

    /**
     * Of one replica.
     *
     * @param isServing whether it starts or runs, and is needed
     * @param givesWay whether it is idle, so that others can have its resources
     */
    record Holding(
            ResourceAmounts resources,
            Neighbours neighbours,
            boolean isStarting,
            boolean isServing,
            boolean hasOutgrownHost,
            boolean givesWay,
            boolean isEnding) {}

    private final Map<Holding, Integer> counts = new LinkedHashMap<>(2);

    void add(Holding holding) {
        counts.merge(holding, 1, Integer::sum);
    }

    void remove(Holding holding) {
        counts.computeIfPresent(holding, (same, count) -> count == 1 ? null : count - 1);
    }

    double sum(String resource, Predicate<Holding> which) {
        double sum = 0;
        for (Map.Entry<Holding, Integer> alike : counts.entrySet()) {
            if (which.test(alike.getKey())) {
                sum += alike.getValue() * alike.getKey().resources().amounts().getOrDefault(resource, 0.0);
            }
        }
        return sum;
    }

    int count(Predicate<Holding> which) {
        int count = 0;
        for (Map.Entry<Holding, Integer> alike : counts.entrySet()) {
            count += which.test(alike.getKey()) ? alike.getValue() : 0;
        }
        return count;
    }

    boolean any(Predicate<Holding> which) {
        for (Holding holding : counts.keySet()) {
            if (which.test(holding)) {
                return true;
            }
        }
        return false;
    }

    Set<Neighbours> groups() {
        return counts.keySet().stream().map(Holding::neighbours).collect(Collectors.toUnmodifiableSet());
    }

    void subtractFrom(Map<String, Double> amounts) {
        counts.forEach((holding, count) -> holding.resources()
                .amounts()
                .forEach((name, amount) -> amounts.merge(name, -count * amount, Double::sum)));
    }
}
