package io.swell.controller.pools;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import java.util.HashMap;
import java.util.Map;

/** Starts and holds the {@link ProviderActor} of each pool in this process. */
public final class ProviderActors implements Extension {

    private static final ExtensionId<ProviderActors> ID = new ExtensionId<>() {
        @Override
        public ProviderActors createExtension(ActorSystem<?> system) {
            return new ProviderActors(system);
        }
    };

    private final ActorSystem<?> system;
    private final Map<String, ActorRef<ProviderActor.Command>> actors = new HashMap<>();

    private ProviderActors(ActorSystem<?> system) {
        this.system = system;
    }

    public static ProviderActors get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /**
     * The pool's actor. The first call creates its provider.
     *
     * @throws io.swell.shared.config.InvalidConfiguration if that fails
     */
    public synchronized ActorRef<ProviderActor.Command> of(NodePoolConfig pool) {
        return actors.computeIfAbsent(pool.name(), name -> {
            ClassLoader loader = ((ExtendedActorSystem) Adapter.toClassic(system))
                    .dynamicAccess()
                    .classLoader();
            NodeProvider provider = NodeProviders.create(pool, system.settings().config(), loader);
            provider.attach(system);
            // Closing a provider may wait for processes to end.
            return system.systemActorOf(
                    ProviderActor.create(pool, provider), "swell-pool-" + name, DispatcherSelector.blocking());
        });
    }
}
