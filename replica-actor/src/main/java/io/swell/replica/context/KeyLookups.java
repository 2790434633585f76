package io.swell.replica.context;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.id.DeploymentId;
import java.util.function.BiConsumer;

/** Passes the hits and misses of {@code KeyedCache}s to the node's metrics. */
public final class KeyLookups implements Extension {

    private static final ExtensionId<KeyLookups> ID = new ExtensionId<>() {
        @Override
        public KeyLookups createExtension(ActorSystem<?> system) {
            return new KeyLookups();
        }
    };

    private volatile BiConsumer<DeploymentId, Boolean> counter = (deployment, wasLoaded) -> {};

    private KeyLookups() {}

    public static KeyLookups get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Sets what receives each look-up, on the thread of user code. */
    public void countWith(BiConsumer<DeploymentId, Boolean> given) {
        counter = given;
    }

    void count(DeploymentId deployment, boolean wasLoaded) {
        counter.accept(deployment, wasLoaded);
    }
}
