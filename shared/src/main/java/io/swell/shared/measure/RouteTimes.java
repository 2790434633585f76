package io.swell.shared.measure;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.RouteUse;
import io.swell.shared.load.Unexplained;
import io.swell.shared.text.ShortText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the {@link Unexplained} requests of one deployment: those that would be late if their time beyond the usual one were a wait. Each
 * route is compared with itself, so a change in the mix of routes means nothing. Thread-safe.
 */
public final class RouteTimes {

    /** Further routes are not judged. Each takes under 1 KiB. */
    private static final int MOST_ROUTES = 2_000;

    private static final int LONGEST_NAME = 100;
    private static final int REPORTED_ROUTES = 12;

    /**
     * A request that has ended.
     *
     * @param route a server's route, a service's method, or the class of a handler's request
     * @param waitedNanos the known waits within {@code tookNanos}
     * @param isPacedByCaller whether it has moved so much data that its caller decides how long it takes
     */
    public record Ended(String route, long waitedNanos, long tookNanos, boolean hasSucceeded, boolean isPacedByCaller) {

        public Ended(String route, long waitedNanos, long tookNanos, boolean hasSucceeded) {
            this(route, waitedNanos, tookNanos, hasSucceeded, false);
        }
    }

    private final Map<String, RouteTime> routes = new ConcurrentHashMap<>();
    private final Map<String, LongSummaryStatistics> found = new HashMap<>();
    private long foundLate;
    private long foundOfCallers;

    /** Learns from a request, and returns whether it is unexplained. A late one is not. */
    public boolean judge(Ended request, long lateAfterNanos) {
        RouteTime route = routes.get(request.route());
        if (route == null) {
            if (!request.hasSucceeded() || routes.size() >= MOST_ROUTES) {
                return false;
            }
            route = routes.computeIfAbsent(request.route(), first -> new RouteTime());
        }
        long own = Math.max(1, request.tookNanos() - request.waitedNanos());
        long excess = route.excessOf(own);
        boolean isLate = request.waitedNanos() > lateAfterNanos;
        if (request.hasSucceeded() && !isLate) { // long waits are measured less exactly
            route.add(own, excess > lateAfterNanos);
            if (!request.isPacedByCaller()) {
                route.count(own);
            }
        }
        // Of a late request, a small excess may be the error in its waits.
        boolean isSlow = isLate
                ? excess > Math.max(route.usualNanos(), lateAfterNanos / 4)
                : request.waitedNanos() + excess > lateAfterNanos;
        if (isSlow) {
            synchronized (found) {
                found.computeIfAbsent(request.route(), first -> new LongSummaryStatistics())
                        .accept(own);
                foundLate += isLate ? 1 : 0;
                foundOfCallers += !isLate && request.isPacedByCaller() ? 1 : 0;
            }
        }
        return isSlow && !isLate;
    }

    /** 0 if no request of the route has succeeded. */
    public long longestUsualNanos(String route) {
        RouteTime known = routes.get(route);
        return known == null ? 0 : known.longestUsualNanos();
    }

    /** The routes that have had most requests since the previous call. */
    public List<RouteUse> takeBusiest() {
        return routes.entrySet().stream()
                .flatMap(each -> each.getValue().take(ShortText.of(each.getKey(), LONGEST_NAME)).stream())
                .sorted(Comparator.comparingLong(RouteUse::requests).reversed())
                .limit(REPORTED_ROUTES)
                .toList();
    }

    /** Stands for so many calls of {@link #everySecond} in a time without requests. */
    public void skip(int idleSeconds) {
        routes.values().forEach(route -> route.skip(idleSeconds));
    }

    /** Returns what was found since the previous call. */
    public Optional<Unexplained> everySecond(DeploymentId deployment) {
        routes.values().forEach(RouteTime::everySecond);
        synchronized (found) {
            long all = found.values().stream()
                    .mapToLong(LongSummaryStatistics::getCount)
                    .sum();
            Optional<Unexplained> news = found.entrySet().stream()
                    .max(Comparator.comparingLong(each -> each.getValue().getCount()))
                    .map(most -> new Unexplained(
                            deployment,
                            all - foundLate,
                            foundLate,
                            ShortText.of(most.getKey(), LONGEST_NAME),
                            most.getValue().getAverage() / 1e9,
                            Objects.requireNonNull(routes.get(most.getKey())).usualNanos() / 1e9,
                            foundOfCallers));
            found.clear();
            foundLate = 0;
            foundOfCallers = 0;
            return news;
        }
    }
}
