package io.swell.replica.context;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.ReplicaContext;
import io.swell.replica.factory.HandlerUnusableException;
import io.swell.replica.threads.SpareThreads;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.trace.CallOrigin;
import io.swell.shared.trace.NestedCalls;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/** The {@link ReplicaContext} that a replica gives to its user code. */
public record SpawningContext(
        ReplicaId replica,
        ReplicaSpec spec,
        AtomicReference<Config> latestConfig,
        BatchConfig batch,
        ActorSystem<?> system,
        Executor executor,
        SpareThreads spareThreads,
        ReplicaMetrics metrics,
        RequestGauge gauge,
        ReplicaOrigin origin,
        ActorContext<?> actor,
        ActorRef<HostCommand> host)
        implements ReplicaContext, SpareThreads.Owner {

    /** The host receives a message when user code records its first metric. */
    public static SpawningContext of(
            ReplicaId replica,
            ReplicaSpec spec,
            ActorContext<?> actor,
            ActorRef<HostCommand> host,
            RequestGauge gauge,
            ReplicaOrigin origin)
            throws HandlerUnusableException {
        Config config;
        try {
            config = ConfigFactory.parseString(spec.handlerConfig()).resolve();
        } catch (ConfigException e) {
            throw new HandlerUnusableException(
                    "handler-config of deployment " + replica.deployment() + " cannot be read", e);
        }
        BatchConfig batch = spec.batch().orElse(BatchConfig.DEFAULT);

        NestedCalls.of(actor.getSystem()).register(actor.getSelf(), origin);
        return new SpawningContext(
                replica,
                spec,
                new AtomicReference<>(config),
                new BatchConfig(Optional.of(batch.maxSize().orElse(spec.maxOngoingRequests())), batch.maxWait()),
                actor.getSystem(),
                actor.getExecutionContext(),
                SpareThreads.ofThisThread(),
                new ReplicaMetrics(metrics -> host.tell(new ReplicaNews.Records(replica, metrics))),
                gauge,
                origin,
                actor,
                host);
    }

    @Override
    public Config config() {
        return Objects.requireNonNull(latestConfig.get());
    }

    @Override
    public void countKey(boolean wasLoaded) {
        KeyLookups.get(system).count(replica.deployment(), wasLoaded);
    }

    @Override
    public void recordMetric(String name, double value) {
        metrics.record(name, value);
    }

    @Override
    public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        return spawn(behavior, name, DispatcherSelector.sameAsParent());
    }

    public <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
        ActorRef<T> spawned = actor.spawn(ErrorGuard.around(behavior, actor.getSelf(), origin), name, props);
        actor.watch(spawned);
        return spawned;
    }

    /**
     * Turns errors that Akka treats as fatal into failures of a single actor. Akka would end the process, but a stack
     * overflow or a missing class in one deployment's code does not affect the others.
     */
    private static final class ErrorGuard<T> extends BehaviorInterceptor<T, T> {

        private final ActorRef<?> replica;
        private final CallOrigin origin;

        private ErrorGuard(Class<T> messages, ActorRef<?> replica, CallOrigin origin) {
            super(messages);
            this.replica = replica;
            this.origin = origin;
        }

        /** Intercepts all messages. */
        @SuppressWarnings("unchecked")
        static <T> Behavior<T> around(Behavior<T> behavior, ActorRef<?> replica, CallOrigin origin) {
            return Behaviors.intercept(() -> new ErrorGuard<>((Class<T>) Object.class, replica, origin), behavior);
        }

        @Override
        public Behavior<T> aroundStart(TypedActorContext<T> context, PreStartTarget<T> target) {
            try {
                return CurrentReplica.call(replica, () -> target.start(context));
            } catch (Error e) {
                throw new IllegalStateException(e);
            } catch (Exception e) {
                throw unchecked(e);
            }
        }

        @Override
        public Behavior<T> aroundReceive(TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
            try {
                CallOrigin known = CallOrigin.ofThread();
                return known instanceof TurnOrigin || origin.equals(known) // a turn knows both already
                        ? target.apply(context, message)
                        : CurrentReplica.call(replica, () -> origin.asOriginOf(() -> target.apply(context, message)));
            } catch (Error e) {
                throw new IllegalStateException(e);
            } catch (Exception e) {
                throw unchecked(e);
            }
        }

        /** Rethrows an exception unchanged, also a checked one. */
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
        private static <E extends Exception> RuntimeException unchecked(Exception e) throws E {
            throw (E) e;
        }
    }
}
