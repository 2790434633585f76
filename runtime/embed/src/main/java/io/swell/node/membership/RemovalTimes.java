package io.swell.node.membership;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;

/** The times of Akka's split brain resolver, by the size of the cluster. They also protect a program's own singletons and shards. */
public final class RemovalTimes {

    private static final long SHORTEST_MILLIS = 3_000;

    /** Time to detect a second crash and for the next node to take over. */
    private static final long SECOND_CRASH_MILLIS = 5_000;

    private RemovalTimes() {}

    /**
     * Akka's settings for so many nodes. Akka advises to wait until nothing has changed for 7 s with 5 nodes, 10 s with 10,
     * 20 s with 100 and 30 s with 1000: ten seconds times the decimal logarithm.
     *
     * <p>If membership has not become stable {@code down-all-when-unstable} after that, Akka downs all nodes. That time is long
     * enough for a crash of the deciding node, after which the next one waits for stability again. Akka advises a shorter one,
     * for which {@link SwellDowningProvider#downRemovalMargin} makes up.
     */
    public static Config of(int nodes) {
        long stableAfter = Math.max(SHORTEST_MILLIS, Math.round(100 * Math.log10(nodes)) * 100);
        String resolver = "akka.cluster.split-brain-resolver.";
        return ConfigFactory.parseMap(
                Map.of(
                        resolver + "stable-after", stableAfter + "ms",
                        resolver + "down-all-when-unstable", stableAfter + SECOND_CRASH_MILLIS + "ms"),
                "derived from swell.cluster.size");
    }
}
