package io.swell.node.routers;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.PoolRouter;
import akka.actor.typed.javadsl.Routers;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What {@link io.swell.Swell#pool} returns for a typed actor: a {@link LocalPool} with the options of Akka's pool. Immutable. */
public final class TypedPool<M> extends PoolRouter<M> {

    /** The name that Akka gives the dispatcher of {@code DispatcherSelector.sameAsParent()}. */
    private static final String SAME_AS_PARENT = "..";

    private final DeploymentId deployment;
    private final int size;
    private final Behavior<M> actor;

    /** Null unless the program has asked for an order by key. */
    private final @Nullable Function<? super M, ?> orderKey;

    private final Props actorProps;
    private final Predicate<M> isBroadcast;

    public TypedPool(DeploymentId deployment, int size, Behavior<M> actor, @Nullable Function<? super M, ?> orderKey) {
        this(deployment, size, actor, orderKey, Props.empty(), _ -> false);
    }

    private TypedPool(
            DeploymentId deployment,
            int size,
            Behavior<M> actor,
            @Nullable Function<? super M, ?> orderKey,
            Props actorProps,
            Predicate<M> isBroadcast) {
        if (size < 1) {
            throw new IllegalArgumentException(
                    "the size of the pool " + deployment + " must be at least 1, was: " + size);
        }
        this.deployment = deployment;
        this.size = size;
        this.actor = actor;
        this.orderKey = orderKey;
        this.actorProps = actorProps;
        this.isBroadcast = isBroadcast;
    }

    @Override
    public PoolRouter<M> withPoolSize(int other) {
        return new TypedPool<>(deployment, other, actor, orderKey, actorProps, isBroadcast);
    }

    @Override
    public PoolRouter<M> withRouteeProps(Props other) {
        return new TypedPool<>(deployment, size, actor, orderKey, other, isBroadcast);
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked"}) // only Pekko 2 has a wildcard here
    public PoolRouter<M> withBroadcastPredicate(Predicate other) {
        return new TypedPool<>(deployment, size, actor, orderKey, actorProps, (Predicate<M>) other);
    }

    /** Any actor may get any message, which includes the next free one. */
    @Override
    public PoolRouter<M> withRandomRouting() {
        return this;
    }

    @Override
    public PoolRouter<M> withRoundRobinRouting() {
        return this;
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked"}) // only Pekko 2 has a wildcard here
    public PoolRouter<M> withConsistentHashingRouting(int virtualNodesFactor, Function key) {
        ReplacedPools.logStaying(deployment.name(), "it routes by consistent hashing");
        return akkas().withConsistentHashingRouting(virtualNodesFactor, (Function<M, String>) key);
    }

    /** Akka keeps the order of a key by keeping it on one actor. */
    private PoolRouter<M> akkas() {
        PoolRouter<M> pool =
                Routers.pool(size, actor).withRouteeProps(actorProps).withBroadcastPredicate(isBroadcast);
        return orderKey == null
                ? pool
                : pool.withConsistentHashingRouting(
                        SwellPool.VIRTUAL_NODES, message -> SwellPool.hashKeyFor(orderKey.apply(message)));
    }

    @SuppressWarnings("unchecked") // it gets only the program's messages
    private @Nullable Function<Object, ?> keyOfAnyMessage() {
        return (Function<Object, ?>) orderKey;
    }

    @Override
    public Behavior<M> apply(TypedActorContext<M> typed) {
        ActorContext<M> context = typed.asJava();
        akka.actor.ActorContext classic = Adapter.toClassic(context);
        if (!classic.system().settings().HasCluster()) {
            return akkas();
        }
        ReplacedPools pools = ReplacedPools.get(classic.system());
        DeploymentConfig config = pools.startFor(deployment);
        akka.actor.Props written = Adapter.props(() -> actor, actorProps);
        akka.actor.Props placed = written.dispatcher().equals(SAME_AS_PARENT)
                ? written.withDispatcher(classic.props().dispatcher())
                : written;
        if (pools.leavesToAkka(
                classic.self().path(),
                deployment,
                pools.obstacleIn(pools.asDeployed(classic.self().path(), placed)))) {
            return akkas();
        }
        Props props = pools.dispatcherFor(deployment, written)
                .map(actorProps::withDispatcherFromConfig)
                .orElse(actorProps);
        return serve(pools.local(
                        classic,
                        new LocalPool.Plan(
                                config,
                                size,
                                /* hasResizer= */ false,
                                /* isClassic= */ false,
                                keyOfAnyMessage(),
                                family -> family.spawn(context, actor, props))))
                .unsafeCast();
    }

    @SuppressWarnings("unchecked") // all other messages are the program's
    private Behavior<Object> serve(LocalPool pool) {
        return Behaviors.receive(
                (_, message) -> {
                    if (message instanceof LocalPool.Event event) {
                        pool.onEvent(event);
                    } else if (isBroadcast.test((M) message)) {
                        pool.broadcast(message, akka.actor.ActorRef.noSender());
                    } else {
                        pool.send(message, akka.actor.ActorRef.noSender());
                    }
                    return pool.hasEnded() ? Behaviors.stopped() : Behaviors.same();
                },
                (_, signal) -> {
                    if (signal instanceof PostStop || signal instanceof PreRestart) {
                        pool.close();
                    } else if (signal instanceof Terminated ended) {
                        pool.actorHasEnded(Adapter.toClassic(ended.getRef()));
                        return pool.hasEnded() ? Behaviors.stopped() : Behaviors.same();
                    }
                    return Behaviors.same();
                });
    }
}
