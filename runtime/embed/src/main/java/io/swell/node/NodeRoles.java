package io.swell.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.providers.ProcessPools;
import io.swell.shared.annotation.InternalApi;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Tells Swell's roles from the application's, which its singletons and entities may need. */
@InternalApi
public final class NodeRoles {

    private static final String KEY = "akka.cluster.roles";
    private static final Set<String> SWELLS = Set.of("controller", "handle", "replica");

    private NodeRoles() {}

    /** The roles in this configuration that mean nothing to Swell. */
    public static List<String> ofApplication(Config config) {
        return read(config).stream().filter(role -> !isSwells(role)).toList();
    }

    public static boolean isSwells(String role) {
        return SWELLS.contains(role) || role.startsWith(ProcessPools.ROLE_PREFIX);
    }

    /** Adds the application's roles to a node's, since HOCON lets one list replace another. */
    public static Config withThoseOf(Config application, Config node) {
        return with(ofApplication(application), node);
    }

    /** The same on a platform. Its roles are added too, unless the node has one of Swell's. */
    static Config joined(Config node, Config application, Config platform) {
        return withThoseOf(
                application, read(node).stream().anyMatch(SWELLS::contains) ? node : with(read(platform), node));
    }

    private static Config with(List<String> added, Config node) {
        Set<String> roles = new LinkedHashSet<>(read(node));
        return roles.addAll(added)
                ? node.withValue(KEY, ConfigValueFactory.fromIterable(roles, "Swell and the application"))
                : node;
    }

    private static List<String> read(Config config) {
        try {
            return config.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
                    .getStringList(KEY);
        } catch (ConfigException.Missing | ConfigException.NotResolved e) {
            return List.of(); // a list that is overridden may name a variable that is not set here
        }
    }
}
