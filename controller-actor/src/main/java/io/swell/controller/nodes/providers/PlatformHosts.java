package io.swell.controller.nodes.providers;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Lists the hosts that the platform has for this cluster, if it can tell. On Kubernetes a controller node returns with another address,
 * and only this list shows that the old one has ended and is not merely cut off.
 */
public final class PlatformHosts implements Extension {

    private static final ExtensionId<PlatformHosts> ID = new ExtensionId<>() {
        @Override
        public PlatformHosts createExtension(ActorSystem<?> system) {
            return new PlatformHosts();
        }
    };

    private volatile Supplier<CompletionStage<Set<String>>> source = () -> CompletableFuture.completedFuture(Set.of());

    private PlatformHosts() {}

    public static PlatformHosts get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Sets where the list comes from: the addresses of all hosts on which a node may still run. The source must not block. */
    public void listWith(Supplier<CompletionStage<Set<String>>> addresses) {
        source = addresses;
    }

    /** Their IP addresses; empty if the platform cannot tell now. */
    public CompletionStage<Set<String>> list() {
        return source.get().exceptionally(failure -> Set.of());
    }
}
