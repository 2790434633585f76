package io.swell.node.checks;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import io.swell.node.NodeRoles;
import io.swell.shared.config.hocon.Origins;

/** Says why an actor system is no node of a cluster. A program's own line for the provider often undoes the include above it. */
public final class MissingCluster {

    private static final String PROVIDER = "akka.actor.provider";

    private MissingCluster() {}

    /**
     * What to change, with the place of the line that is in the way.
     *
     * @param config resolved, with another provider than {@code cluster}
     */
    public static String cure(Config config) {
        ConfigOrigin origin = config.getValue(PROVIDER).origin();
        String include = "begin application.conf with the line include \"swell-node.conf\"";
        boolean hasInclude = NodeRoles.hasOneOfSwell(config);
        if (Origins.isReference(origin)) {
            return hasInclude ? "write " + PROVIDER + " = cluster" : include;
        }
        return (hasInclude ? "" : include + ", and ") + "write " + PROVIDER + " = cluster in place of "
                + config.getString(PROVIDER) + " (" + Origins.text(origin) + ")";
    }
}
