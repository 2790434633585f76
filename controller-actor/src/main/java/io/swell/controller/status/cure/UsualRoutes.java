package io.swell.controller.status.cure;

import io.swell.shared.load.PoolReading;
import io.swell.shared.load.RouteUse;
import io.swell.shared.load.Unexplained;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The usual times of a server's busiest routes. A node that starts while a partner is slow takes that time as usual, and finds nothing
 * unexplained. Its requests are judged here, by what the nodes before it have learned.
 *
 * <p>What only this comparison finds is in the status, but not in the node's metrics.
 */
final class UsualRoutes {

    private static final int MOST_ROUTES = 50;

    /** As on a node, a lasting change becomes usual. */
    private static final long CHANGE_MILLIS = 3_600_000;

    /** Nodes differ a little. To follow each of them would change what is saved all the time. */
    private static final double NOTABLE_CHANGE = 0.25;

    /**
     * The components are saved by their names.
     *
     * @param slowSinceMillis 0 unless the latest reading was slow, or its node takes a far longer time as usual
     */
    record Usual(double seconds, double longestSeconds, long slowSinceMillis) {

        Usual slowSince(long millis) {
            return new Usual(seconds, longestSeconds, millis);
        }
    }

    private final Map<String, Usual> routes = new TreeMap<>();

    /** Returns the requests that the node has not found to be unexplained. */
    List<Unexplained> judge(PoolReading reading, double goalSeconds, long nowMillis) {
        List<Unexplained> found = reading.routes().stream()
                .flatMap(use -> judge(use, goalSeconds, nowMillis).stream()
                        .map(usual -> new Unexplained(
                                reading.deployment(),
                                use.requests(),
                                0,
                                use.route(),
                                use.shortestSeconds(),
                                usual.seconds())))
                .toList();
        List<String> inUse = reading.routes().stream().map(RouteUse::route).toList();
        routes.keySet().removeIf(route -> routes.size() > MOST_ROUTES && !inUse.contains(route));
        return found;
    }

    /** Returns the usual time if all requests were far slower. */
    private Optional<Usual> judge(RouteUse use, double goalSeconds, long nowMillis) {
        Usual usual = routes.get(use.route());
        Usual ofNode = new Usual(use.usualSeconds(), use.longestUsualSeconds(), 0);
        if (usual == null) {
            if (ofNode.seconds() > 0) {
                routes.put(use.route(), ofNode);
            }
            return Optional.empty();
        }
        boolean wereAllSlow = use.wereAllSlowerThan(usual.seconds(), usual.longestSeconds(), goalSeconds);
        // A node keeps a slow time as usual for a while after the partner has recovered.
        if (!wereAllSlow && ofNode.seconds() - usual.seconds() < goalSeconds / 2) {
            routes.put(use.route(), isNews(ofNode, usual) ? ofNode : usual.slowSince(0));
            return Optional.empty();
        }
        long since = usual.slowSinceMillis() == 0 ? nowMillis : usual.slowSinceMillis();
        if (nowMillis - since >= CHANGE_MILLIS) {
            routes.remove(use.route());
            return Optional.empty();
        }
        routes.put(use.route(), usual.slowSince(since));
        return Optional.of(usual)
                .filter(_ ->
                        wereAllSlow && !use.wereAllSlowerThan(ofNode.seconds(), ofNode.longestSeconds(), goalSeconds));
    }

    private static boolean isNews(Usual ofNode, Usual known) {
        return ofNode.seconds() > 0 && Math.abs(ofNode.longestSeconds() / known.longestSeconds() - 1) > NOTABLE_CHANGE;
    }

    Map<String, Usual> saved() {
        return new TreeMap<>(routes);
    }

    void restore(Map<String, Usual> saved) {
        routes.putAll(saved);
    }
}
