package io.swell.node.servers;

import akka.actor.typed.ActorSystem;
import io.swell.node.health.NodeHealth;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.serving.Work;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replica of a server, which only reserves its node. The node serves with or without it, until it is sealed. The replica runs only
 * once the node is ready, since a roll then removes the node that it replaces.
 */
final class ServerReplica implements RequestHandler<Object, Object>, Work.Source {

    private static final Duration POLL = Duration.ofMillis(100);

    private final BooleanSupplier isConnected;
    private final AtomicReference<@Nullable RequestGauge> present;
    private final CompletableFuture<Void> started = new CompletableFuture<>();

    /**
     * @param isConnected whether the program has connected its server
     * @param present gets its gauge while it runs, by which the host sees when the node is warm
     */
    ServerReplica(BooleanSupplier isConnected, AtomicReference<@Nullable RequestGauge> present) {
        this.isConnected = isConnected;
        this.present = present;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) {
        startWhenReady(context.system());
        return started;
    }

    private void startWhenReady(ActorSystem<?> system) {
        if (isConnected.getAsBoolean() && NodeHealth.get(system).whyNotReady().isEmpty()) {
            started.complete(null);
        } else if (!started.isDone()) {
            system.scheduler().scheduleOnce(POLL, () -> startWhenReady(system), DefaultThreads.context(system));
        }
    }

    @Override
    public CompletionStage<Object> handle(Object request, RequestContext context) {
        throw new IllegalStateException("a replica passes no request to a handler that has its own work");
    }

    @Override
    public Work work(Work.Site site) {
        return new Work() {
            @Override
            public void begin() {
                present.set(site.gauge());
            }

            @Override
            public boolean receive(ReplicaCommand message) {
                return false;
            }

            @Override
            public void drain() {
                present.compareAndSet(site.gauge(), null);
                started.complete(null); // a replica stops only after its start has ended
            }

            @Override
            public boolean isIdle() {
                return true;
            }

            @Override
            public void drainTimedOut() {}

            @Override
            public void abort(String why) {
                drain();
            }
        };
    }
}
