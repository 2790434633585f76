package io.swell.controller.status.cure;

import io.swell.shared.load.PoolReading.Holds;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * For how long each route has held a thread or connection of one pool, by how many were busy on all nodes together. Behind a full database
 * or a lock, that time grows with the busy ones. Each route is compared with itself, since heavier requests would look the same.
 */
final class HoldTimes {

    /** Each has 1.4 times as many busy as the one before. */
    private static final int LEVELS = 32;

    private static final int MOST_ROUTES = 100;

    /** Of all compared routes, on each side; and of a single route under low load. */
    private static final int FEWEST_HOLDS = 20;

    private static final int FEWEST_OF_ROUTE = 5;

    /** The share of the use for which the compared routes must account. */
    private static final double COVERED = 0.75;

    private static final double HALF_LIFE_SECONDS = 6 * 3_600;

    /** The mean time of a hold, and what the same routes took at half the load or less. */
    record Comparison(double seconds, double calmSeconds) {

        /** Far longer calm holds were an accident, and could hide any growth. */
        boolean isFlat() {
            return seconds <= 1.3 * calmSeconds && seconds >= calmSeconds / 3;
        }

        /** At a limit, twice the load takes twice as long. */
        boolean hasGrown() {
            return seconds >= 1.6 * calmSeconds;
        }
    }

    private static final class Route {
        final double[] holds = new double[LEVELS];
        final double[] seconds = new double[LEVELS];
    }

    private final Map<String, Route> routes = new HashMap<>();
    private double ageSeconds;

    void add(PoolLoad step, double seconds) {
        int level = levelOf(step.working());
        for (Holds holds : step.routes()) {
            if (routes.size() < MOST_ROUTES || routes.containsKey(holds.route())) {
                Route route = routes.computeIfAbsent(holds.route(), first -> new Route());
                route.holds[level] += holds.perSecond() * seconds;
                route.seconds[level] += holds.busy() * seconds;
            }
        }
        ageSeconds += seconds;
        if (ageSeconds >= HALF_LIFE_SECONDS) {
            ageSeconds = 0;
            for (Route route : routes.values()) {
                Arrays.setAll(route.holds, i -> route.holds[i] / 2);
                Arrays.setAll(route.seconds, i -> route.seconds[i] / 2);
            }
            routes.values().removeIf(route -> Arrays.stream(route.holds).sum() < FEWEST_OF_ROUTE);
        }
    }

    /** Empty without enough holds to compare. */
    Optional<Comparison> compare(PoolLoad load, double seconds) {
        int calmLevels = levelOf(load.working()) - 1;
        double perSecond = 0;
        double busy = 0;
        double calmBusy = 0;
        double allCalmHolds = 0;
        for (Holds holds : load.routes()) {
            Route route = routes.get(holds.route());
            double calmHolds = route == null ? 0 : sum(route.holds, calmLevels);
            if (route != null && calmHolds >= FEWEST_OF_ROUTE) {
                perSecond += holds.perSecond();
                busy += holds.busy();
                calmBusy += holds.perSecond() * sum(route.seconds, calmLevels) / calmHolds;
                allCalmHolds += calmHolds;
            }
        }
        boolean isEnough = Math.min(perSecond * seconds, allCalmHolds) >= FEWEST_HOLDS
                && busy
                        >= COVERED
                                * load.routes().stream()
                                        .mapToDouble(Holds::busy)
                                        .sum();
        return isEnough ? Optional.of(new Comparison(busy / perSecond, calmBusy / perSecond)) : Optional.empty();
    }

    private static double sum(double[] byLevel, int levels) {
        return Arrays.stream(byLevel, 0, Math.max(0, levels)).sum();
    }

    /** Level 0 ends at 0.3 busy. */
    private static int levelOf(double busy) {
        return Math.clamp(Math.round(2 * Math.log(4 * busy) / Math.log(2)), 0, LEVELS - 1);
    }
}
