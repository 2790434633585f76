package io.swell.node;

import akka.actor.AddressFromURIString;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.swell.node.providers.ProcessPools;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.threads.DefaultThreads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Set;

/** The rules for a node without which its program can serve, so that the node may start later and with fewer threads. */
@InternalApi
public final class GuestNode {

    private static final String HOST = "akka.remote.artery.canonical.hostname";
    private static final String SEEDS = "akka.cluster.seed-nodes";
    private static final String ROLES = "akka.cluster.roles";

    /** Only starting Akka shows a mistake in its other keys, and that must happen before a rollout takes the program for ready. */
    private static final Set<String> CHECKED_KEYS =
            Set.of(HOST, SEEDS, ROLES, "akka.remote.artery.canonical.port", "akka.jvm-shutdown-hooks");

    private GuestNode() {}

    /** Whether the node has nothing but servers that callers reach. A pool's provider is only checked by creating it. */
    public static boolean onlyServes(Config config, SwellSettings settings) {
        return settings.replicaHost().resources().amounts().containsKey(ResourceAmounts.SERVER)
                && settings.deployments().stream().allMatch(DeploymentConfig::isServer)
                && settings.nodePools().isEmpty()
                && !config.getBoolean("swell.http.enabled")
                && !ProcessPools.isPoolProcess();
    }

    /**
     * Whether {@link NodeMain#check} finds the mistakes in these settings.
     *
     * @param programs without defaults
     * @param config with them
     */
    public static boolean isCheckable(Config programs, Config config) {
        Config given = NodeMain.withOverrides(programs)
                .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
        return given.isResolved()
                && given.entrySet().stream().map(Map.Entry::getKey).allMatch(GuestNode::isChecked)
                && Set.of("controller", "handle", "replica").containsAll(config.getStringList(ROLES))
                && config.getStringList(SEEDS).stream()
                        .allMatch(seed -> AddressFromURIString.unapply(seed).isDefined())
                && isKnown(config.getString(HOST));
    }

    private static boolean isChecked(String key) {
        return key.startsWith("akka") ? CHECKED_KEYS.contains(key) : !key.contains("dispatcher");
    }

    private static boolean isKnown(String host) {
        try {
            return InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /** Whether nothing but the program's metrics and log would show that such a node runs. */
    public static boolean isUnseen(Config config, SwellSettings settings) {
        return LonePorts.isAlone(config, settings)
                && LonePorts.onlyMeasures(config, settings)
                && !settings.management().enabled()
                && settings.recorder().file().isEmpty();
    }

    /** For settings that are {@linkplain #isCheckable checkable}, so that it replaces only defaults. */
    public static Config lightened(Config config) {
        return isLightened(config)
                ? config
                : ConfigFactory.parseResources("swell-guest.conf").withFallback(config);
    }

    /** Such a node expects no calls. */
    static boolean isLightened(Config config) {
        return config.hasPath(DefaultThreads.CALLERS);
    }
}
