package io.swell.node.remoting;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.ControllerSingleton;
import io.swell.node.Joining;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.config.SwellSettings;
import java.util.Optional;

/**
 * Closes the cluster port of a lone node: one that has neither seed nodes nor discovery, and that no code joins to a cluster. A check at
 * the join would not do, since Akka delivers messages to any actor without membership. So the port asks for the {@link NodeSecret}.
 */
public final class LoneAccess {

    private static final String ARTERY = "akka.remote.artery.";
    private static final String HOST = ARTERY + "canonical.hostname";

    private LoneAccess() {}

    /** The configuration with which the actor system starts; the same object unless the node is lone and open. */
    public static Config close(Config config) {
        return isOpen(config) ? settings().withFallback(config) : config;
    }

    /** Those of Akka that close the port. */
    public static Config settings() {
        return ConfigFactory.parseResources(LoneAccess.class.getClassLoader(), "swell-lone.conf");
    }

    /** Whether other nodes need the secret of a node with this configuration. */
    public static boolean isClosed(Config config) {
        return config.getString(ARTERY + "ssl.ssl-engine-provider").equals(SecretEngines.class.getName());
    }

    /** Another transport is one that the user has set up. */
    private static boolean isOpen(Config config) {
        try {
            return config.getString(ARTERY + "transport").equals("tcp")
                    && config.getBoolean(ARTERY + "enabled")
                    && Joining.isLone(config)
                    && !ClusterSettings.fromConfig(config).isPrivateNetwork();
        } catch (InvalidConfiguration _) {
            return false; // Swell refuses to start
        }
    }

    /** Why Swell must not start in an actor system that runs with this configuration, and what to do; empty if it may. */
    public static Optional<String> problem(Config running, SwellSettings settings) {
        if (isOpen(running)) {
            return Optional.of(
                    "this node has no seed nodes, but any process could join it, since Swell could not close its port, as with"
                            + " another akka.scheduler.implementation: add include \"swell-lone.conf\" at the end of its configuration");
        }
        if (!isClosed(running)
                || ManagementSettings.isLoopback(running.getString(HOST))
                || !running.getStringList("akka.cluster.roles").contains(ControllerSingleton.ROLE)) {
            return Optional.empty();
        }
        // Otherwise the pool would pay for one machine after another.
        return settings.nodePools().stream()
                .filter(pool -> !pool.provider().equals("processes"))
                .findFirst()
                .map(pool ->
                        "the nodes of pool " + pool.name() + " could not join this node, since it has no seed nodes:"
                                + " list it in its own akka.cluster.seed-nodes");
    }
}
