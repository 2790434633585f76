package io.swell.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.providers.ProcessPools;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.Origins;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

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

    public static boolean hasOneOfSwell(Config config) {
        return read(config).stream().anyMatch(SWELLS::contains);
    }

    /**
     * The line that adds these roles to the node's, and where to write it. A list that code or a later line sets replaces the roles of an
     * include, so {@code +=} would not help.
     */
    public static String adviceToAdd(List<String> missing, Config resolved) {
        List<String> roles = Stream.concat(read(resolved).stream(), missing.stream())
                .distinct()
                .map(role -> role.matches("[\\w-]+") ? role : ConfigUtil.quoteString(role))
                .toList();
        String line = "write " + KEY + " = " + roles;
        ConfigOrigin origin = resolved.getValue(KEY).origin();
        if (Origins.isReference(origin)) {
            return line;
        }
        String place = Origins.text(origin);
        return place.matches(".*\\.(conf|json|properties)(:\\d+)?")
                ? line + " in place of " + place
                : line + " where your code or command line sets the roles";
    }

    /** Adds the application's roles to a node's, since HOCON lets one list replace another. */
    public static Config withThoseOf(Config application, Config node) {
        return with(ofApplication(application), node);
    }

    /** The same on a platform. Its roles are added too, unless the node has one of Swell's. */
    static Config joined(Config node, Config application, Config platform) {
        return withThoseOf(application, hasOneOfSwell(node) ? node : with(read(platform), node));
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
        } catch (ConfigException.Missing | ConfigException.NotResolved _) {
            return List.of(); // a list that is overridden may name a variable that is not set here
        }
    }
}
