package io.swell.controller.pools;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import java.util.function.Supplier;

/**
 * Lets a controller use the node providers only while its cluster has a majority of the controller nodes. The controller of a second
 * cluster would find the machines of the real one in a provider's list, miss them among its members, and end them.
 */
public final class PoolGate implements Extension {

    private static final ExtensionId<PoolGate> ID = new ExtensionId<>() {
        @Override
        public PoolGate createExtension(ActorSystem<?> system) {
            return new PoolGate();
        }
    };

    private volatile Supplier<String> doubt = () -> "";

    private PoolGate() {}

    public static PoolGate get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /**
     * Names the source of {@link #doubt}. A node does so before it starts its controller.
     *
     * @param source is called in each turn of the controller, on its thread
     */
    public void guardWith(Supplier<String> source) {
        doubt = source;
    }

    /** Why this cluster may not be the only one; empty if it is proved to be. */
    public String doubt() {
        return doubt.get();
    }
}
