package io.swell.node.membership;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Remembers which nodes were seen in another cluster, and for how long. One that has just joined this one is not known everywhere, and
 * one that was removed takes some seconds to notice, so only a node that is seen for some time counts.
 *
 * @param <N> a node
 */
final class Sightings<N> {

    /** A node that was silent for so long is seen for the first time again. */
    private static final long HOLDS_MILLIS = 30_000;

    private record Sighting(long firstMillis, long lastMillis) {}

    private final long certainMillis;
    private final Map<N, Sighting> nodes = new HashMap<>();

    /** @param certain from when on a node counts */
    Sightings(Duration certain) {
        this.certainMillis = certain.toMillis();
    }

    /** Notes that a node is in another cluster now, and returns whether it counts. */
    boolean isCertain(N node, long nowMillis) {
        Sighting sighting = nodes.merge(
                node,
                new Sighting(nowMillis, nowMillis),
                (before, first) -> nowMillis - before.lastMillis() > HOLDS_MILLIS
                        ? first
                        : new Sighting(before.firstMillis(), nowMillis));
        return nowMillis - sighting.firstMillis() >= certainMillis;
    }

    /** The node is in no other cluster. */
    void end(N node) {
        nodes.remove(node);
    }

    /** Whether any node was seen lately. */
    boolean areAny(long nowMillis) {
        nodes.values().removeIf(sighting -> nowMillis - sighting.lastMillis() > HOLDS_MILLIS);
        return !nodes.isEmpty();
    }
}
