package io.swell.node.routers;

import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.host.UserDispatchers;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.hocon.Origins;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parts of a node that its local pools use.
 *
 * @param replicaHost empty if the node lacks the role {@code replica}
 * @param newHandle spawns a handle
 */
public record LocalPoolHost(
        LastingNode node,
        Optional<ActorRef<HostCommand>> replicaHost,
        UserDispatchers dispatchers,
        Function<DeploymentId, ActorRef<HandleCommand>> newHandle,
        HandlerFactories handlers,
        Map<String, DeploymentConfig> deployments) {

    /** Whether the program has written {@code replicas} or {@code autoscaling} for it. */
    boolean declaresNumber(DeploymentId deployment) {
        Config swell = node.system().settings().config().getConfig("swell");
        ConfigObject declared = swell.getObject(ConfigUtil.joinPath("deployments", deployment.name()));
        return declared.containsKey("replicas")
                || declared.containsKey("autoscaling")
                || !Origins.isReference(
                        swell.getValue("deployment-defaults.replicas").origin());
    }
}
