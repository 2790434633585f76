package io.swell.replica.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.DispatcherConfigurator;
import akka.dispatch.Dispatchers;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.Map;

/**
 * Chooses the dispatcher for user code. With Swell's default, each deployment has its own threads, so that replicas
 * that block do not affect other deployments. All deployments share a dispatcher that an operator configured.
 */
final class UserDispatchers {

    private static final String DEFAULT = "swell.replica-host.user-code-dispatcher";

    private final Dispatchers dispatchers;
    private final String configured;
    private final boolean isCopied;
    private final Map<DeploymentId, String> byDeployment = new HashMap<>();

    /** @param configured path of a dispatcher */
    UserDispatchers(ActorSystem<?> system, String configured) {
        this.dispatchers = Adapter.toClassic(system).dispatchers();
        this.configured = configured;
        this.isCopied = configured.equals(DEFAULT)
                && dispatchers.config(DEFAULT).getString("type").equals("Dispatcher");
    }

    /** The dispatcher of a deployment. */
    String of(DeploymentId deployment) {
        return isCopied ? byDeployment.computeIfAbsent(deployment, this::register) : configured;
    }

    private String register(DeploymentId deployment) {
        String id = DEFAULT + "-" + deployment;
        dispatchers.registerConfigurator(
                id,
                new DispatcherConfigurator(
                        dispatchers.config(DEFAULT).withValue("id", ConfigValueFactory.fromAnyRef(id)),
                        dispatchers.prerequisites()));
        return id;
    }
}
