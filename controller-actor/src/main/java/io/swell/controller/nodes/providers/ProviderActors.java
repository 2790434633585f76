package io.swell.controller.nodes.providers;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import io.swell.controller.nodes.machines.NodeCommand.Call;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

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
    private final long jvmStartMicros =
            1_000 * ManagementFactory.getRuntimeMXBean().getUptime();

    private ProviderActors(ActorSystem<?> system) {
        this.system = system;
    }

    public static ProviderActors get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** How long this JVM had run when its node created the providers, which is part of the node's start. */
    public long jvmStartMicros() {
        return jvmStartMicros;
    }

    /** Lists the pools, and changes nothing. */
    public CompletionStage<ListedMachines> list(List<NodePoolConfig> pools) {
        List<CompletableFuture<ProviderAnswer>> answers = new ArrayList<>();
        for (NodePoolConfig pool : pools) {
            CompletableFuture<ProviderAnswer> answer = new CompletableFuture<>();
            Call onlyList = new Call(pool.name(), OptionalInt.empty(), OptionalInt.empty(), List.of(), Map.of());
            of(pool).tell(new ProviderActor.Request(onlyList, pool, answer::complete));
            answers.add(answer);
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(all -> ListedMachines.of(
                        answers.stream().map(CompletableFuture::join).toList()));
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
