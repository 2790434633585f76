package io.swell.controller.nodes.providers;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import java.util.function.Supplier;

/**
 * Lets a controller terminate machines only while its cluster has a majority. The controller of a second
 * cluster would find the machines of the real one in a provider's list, miss them among its members, and end them.
 */
public final class PoolGate implements Extension {

    /**
     * What the controller may do with its pools.
     *
     * @param doubt why this cluster may not be the only one; empty if it is proved to be
     * @param mayGrow whether machines may be added nevertheless
     */
    public record Permit(String doubt, boolean mayGrow) {

        public static final Permit ALL = new Permit("", true);
    }

    private static final ExtensionId<PoolGate> ID = new ExtensionId<>() {
        @Override
        public PoolGate createExtension(ActorSystem<?> system) {
            return new PoolGate();
        }
    };

    private volatile Supplier<Permit> permit = () -> Permit.ALL;

    private PoolGate() {}

    public static PoolGate get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /**
     * Names the source of {@link #permit}. A node does so before it starts its controller.
     *
     * @param source is called in each cycle of the controller, on its thread
     */
    public void guardWith(Supplier<Permit> source) {
        permit = source;
    }

    public Permit permit() {
        return permit.get();
    }
}
