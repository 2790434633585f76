package io.swell.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.libraries.LibraryVersions;
import io.swell.node.remoting.ClusterPort;
import io.swell.node.remoting.PortClaim;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.config.SwellSettings;
import java.nio.file.Files;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a program that is a cluster of its own run twice on one machine, by giving up default ports. A port that the user has set is
 * never changed. A node on a free cluster port uses no state folder, so two copies do not share one.
 */
@InternalApi
public final class LonePorts {

    private static final Logger LOG = LoggerFactory.getLogger(LonePorts.class);

    private static final String CLUSTER_HOST = "akka.remote.artery.canonical.hostname";
    private static final String CLUSTER_PORT = "akka.remote.artery.canonical.port";

    private LonePorts() {}

    /** The node's configuration, with 0 for each port that it gives up. */
    public static Config choose(Config config) {
        return choose(config, (host, port) -> true);
    }

    /** The same for the program's own actor system, of which tests start several at once. Wrong settings are left to Swell's start. */
    public static Config chooseForProgram(Config config, PortClaim claim) {
        LibraryVersions.requireConfigLibrary(); // Swell reads its settings here first
        try {
            boolean isTcp = config.getString("akka.remote.artery.transport").endsWith("tcp");
            return isTcp && isDefault(config, CLUSTER_PORT) ? choose(config, claim::take) : config;
        } catch (InvalidConfiguration reportedLater) {
            return config;
        }
    }

    private static Config choose(Config config, BiPredicate<String, Integer> claim) {
        SwellSettings settings = SwellSettings.fromConfig(config);
        if (!isAlone(config, settings)) {
            return config;
        }
        String host = config.getString(CLUSTER_HOST);
        int port = config.getInt(CLUSTER_PORT);
        boolean needsPort = !onlyMeasures(config, settings);
        // The system with the claim may not have opened its other ports yet.
        boolean isSecond = needsPort && !claim.test(host, port);
        Config chosen = freeIfTaken(config, "swell.management", isSecond);
        if (needsPort) {
            if (!isSecond && !ClusterPort.isRefused(host, port)) {
                return chosen;
            }
            LOG.warn(
                    "Port {} is taken, so this node takes a free one, forms a cluster of its own and saves no state. To join the"
                            + " other node, give both the same akka.cluster.seed-nodes, and set {}.",
                    port,
                    CLUSTER_PORT);
        }
        return free(freeIfTaken(chosen, "swell.http", isSecond), CLUSTER_PORT);
    }

    /** With a pool of machines, the taken port must stop a second controller: it would remove the nodes of the first. */
    static boolean isAlone(Config config, SwellSettings settings) {
        return Joining.isToJoinItself(config)
                && ManagementSettings.isLoopback(config.getString(CLUSTER_HOST))
                && isDefault(config, CLUSTER_PORT)
                && config.getString("akka.remote.artery.bind.port").isEmpty()
                && settings.nodePools().stream()
                        .allMatch(pool -> pool.provider().equals("processes"));
    }

    /** Such a node has nothing to save. If it finds a state folder, that may hold deployments that were applied. */
    static boolean onlyMeasures(Config config, SwellSettings settings) {
        return settings.nodePools().isEmpty()
                && !settings.deployments().isEmpty()
                && settings.deployments().stream().allMatch(DeploymentConfig::isServer)
                && isDefault(config, "swell.cluster.state-folder")
                && ClusterSettings.fromConfig(config)
                        .stateFolder()
                        .filter(Files::exists)
                        .isEmpty();
    }

    private static Config freeIfTaken(Config config, String section, boolean isSecond) {
        String port = section + ".port";
        return config.getBoolean(section + ".enabled")
                        && isDefault(config, port)
                        && (isSecond || ClusterPort.isRefused(config.getString(section + ".host"), config.getInt(port)))
                ? free(config, port)
                : config;
    }

    private static Config free(Config config, String port) {
        return config.withValue(port, ConfigValueFactory.fromAnyRef(0, "a free port for a lone node"));
    }

    private static boolean isDefault(Config config, String key) {
        if (!config.hasPath(key)) {
            return true;
        }
        String file = config.getValue(key).origin().resource();
        return "reference.conf".equals(file) || "swell-node.conf".equals(file);
    }
}
