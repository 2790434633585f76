package io.swell.replica.routees;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import io.swell.replica.Routee;
import io.swell.replica.context.CallGraph;
import io.swell.replica.context.ReplicaOrigin;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.turns.ActorInbox;
import io.swell.replica.turns.ActorLife;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.trace.NestedCalls;
import java.time.Duration;
import java.util.function.LongConsumer;

/** One actor of a {@link RouteeFamily}. It runs before its replica does, and its replica ends with it. */
public final class PoolRoutee {

    private final ReplicaId replica;
    private final RouteeFamily family;
    private final Routee<Object> routee;
    private final RequestGauge gauge;
    private final ReplicaOrigin origin;
    private final ActorLife<Object> life;
    private final ActorInbox inbox;
    private final long createdNanos = System.nanoTime();
    private volatile LongConsumer served = _ -> {};

    PoolRoutee(
            ReplicaId replica,
            RouteeFamily family,
            Routee<Object> routee,
            RequestGauge.Shared learned,
            ActorSystem<?> system) {
        this.replica = replica;
        this.family = family;
        this.routee = routee;
        this.gauge = new RequestGauge(
                family.spec().gracefulShutdownTimeout(), System::nanoTime, nanos -> served.accept(nanos));
        gauge.share(learned);
        gauge.setRoutee(traits());
        this.origin = new ReplicaOrigin(replica.deployment(), CallGraph.of(system));
        this.life = new ActorLife<>(() -> routee);
        this.inbox = new ActorInbox(life, gauge.pace(), gauge.termsOfActor(family.spec(), system));
        life.joinPool(inbox, actor -> NestedCalls.of(system).register(actor, origin));
    }

    private RouteeTraits traits() {
        return new RouteeTraits(Math.max(1, family.size()));
    }

    public ReplicaId replica() {
        return replica;
    }

    public RouteeFamily family() {
        return family;
    }

    public akka.actor.ActorRef actor() {
        return Adapter.toClassic(life.actor());
    }

    public RequestGauge gauge() {
        return gauge;
    }

    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - createdNanos);
    }

    /** For the host: the listener receives the duration of each message, in nanoseconds. */
    public void whenServed(LongConsumer listener) {
        served = listener;
    }

    /** For the pool's supervisor strategy, before it lets a classic actor go on. */
    public void hasThrown(Throwable cause) {
        life.classicHasThrown(cause);
    }

    /** Lets its replica take messages although the actor is still starting, which may take any time. */
    public void takeMessagesNow() {
        life.skipReadiness();
    }

    ActorLife<Object> life() {
        return life;
    }

    public ReplicaOrigin origin() {
        return origin;
    }

    /** Factories that have only this actor. */
    public HandlerFactories factories() {
        return new HandlerFactories(PoolRoutee.class.getClassLoader())
                .register(
                        replica.deployment(),
                        context -> new RouteeHandler<>(
                                Object.class,
                                routee,
                                new HostedActor<>(life, inbox),
                                traits().poolSize(),
                                context.system()));
    }
}
