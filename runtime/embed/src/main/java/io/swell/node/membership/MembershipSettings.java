package io.swell.node.membership;

import com.typesafe.config.Config;
import io.swell.controller.ControllerSingleton;
import io.swell.shared.config.ClusterSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What the decisions about membership depend on.
 *
 * @param seeds as {@code host:port}
 * @param search how often a member looks for seed nodes outside its cluster
 * @param certain how long a node must have been {@linkplain Sightings seen} in another cluster
 * @param isSwells whether only Swell decides which nodes form the cluster. Otherwise the first seed node follows Akka's rule, and two
 *     clusters only cause a warning
 * @param downs false if another resolver removes unreachable members
 * @param hasPools whether this node has providers, and may run the controller
 */
record MembershipSettings(
        List<String> seeds,
        Duration search,
        Duration certain,
        Founding.Patience founding,
        Downing.Patience downing,
        boolean isSwells,
        boolean downs,
        boolean hasPools) {

    static final Duration TICK = Duration.ofSeconds(1);

    private static final String POOLS = "swell.node-pools";
    private static final Duration SEARCH = Duration.ofSeconds(15);

    /** Longer than the failure detection and the last steps of a node that was removed. */
    private static final Duration AFTER_STABILITY = Duration.ofSeconds(15);

    static MembershipSettings of(Config config) {
        Duration stableAfter = config.getDuration("akka.cluster.split-brain-resolver.stable-after");
        ClusterSettings.Removal removal = ClusterSettings.fromConfig(config).removal();
        int dead = ticks(removal.dead());
        return new MembershipSettings(
                config.getStringList("akka.cluster.seed-nodes").stream()
                        .map(MembershipSettings::nameOf)
                        .toList(),
                SEARCH,
                stableAfter.plus(AFTER_STABILITY),
                Founding.Patience.of(config.getDuration("akka.cluster.seed-node-timeout")),
                new Downing.Patience(
                        dead,
                        ticks(removal.silent()),
                        ticks(removal.silentController()),
                        Math.max(dead, ticks(stableAfter))),
                SwellDowningProvider.isConfigured(config),
                SwellDowningProvider.isPatient(config),
                config.getStringList("akka.cluster.roles").contains(ControllerSingleton.ROLE)
                        && config.hasPath(POOLS)
                        && !config.getValue(POOLS).unwrapped().equals(Map.of()));
    }

    /** The {@code host:port} of an address such as {@code akka://swell@node1:25520}, which Akka also accepts with a final slash. */
    static String nameOf(String address) {
        return address.substring(address.lastIndexOf('@') + 1, address.length() - (address.endsWith("/") ? 1 : 0));
    }

    private static int ticks(Duration time) {
        return (int) Math.min(Integer.MAX_VALUE, time.plus(TICK).minusNanos(1).dividedBy(TICK));
    }
}
