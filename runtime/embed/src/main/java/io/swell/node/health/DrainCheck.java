package io.swell.node.health;

import akka.actor.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A readiness check of Akka Management, which finds it in {@code reference.conf}. It fails only while the node drains. It must pass before
 * the node has joined, since discovery by DNS may find only ready pods.
 */
public final class DrainCheck implements Supplier<CompletionStage<Boolean>> {

    private final ActorSystem system;

    public DrainCheck(ActorSystem system) {
        this.system = system;
    }

    @Override
    public CompletionStage<Boolean> get() {
        return CompletableFuture.completedFuture(!NodeHealth.drains(Adapter.toTyped(system)));
    }
}
