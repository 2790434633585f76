package io.swell.node.membership;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import io.swell.shared.config.InvalidConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the actor of {@link SeedNodes}, once in a system. {@code swell-node.conf} lets Akka load this extension together with
 * its cluster: on a busy machine, the program may start Swell more than 5 seconds later, when Akka has already formed a cluster.
 */
public final class ClusterFormation extends ExtensionId<ClusterFormation.Started> {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterFormation.class);
    private static final ClusterFormation INSTANCE = new ClusterFormation();

    /** Says that the actor was started. */
    public static final class Started implements Extension {
        private Started() {}
    }

    private ClusterFormation() {}

    /** Called by Akka, which finds extensions by the name of a class with this method. */
    public static ClusterFormation getInstance() {
        return INSTANCE;
    }

    @Override
    public Started createExtension(ActorSystem<?> system) {
        if (!system.classicSystem().settings().HasCluster()) {
            return new Started(); // Swell refuses such a system in one line
        }
        try {
            SeedNodes.Settings settings =
                    SeedNodes.Settings.of(system.settings().config());
            system.systemActorOf(SeedNodes.create(settings), SeedNodes.NAME, Props.empty());
        } catch (InvalidConfiguration e) {
            LOG.debug("Swell refuses this configuration when it starts.", e);
        }
        return new Started();
    }
}
