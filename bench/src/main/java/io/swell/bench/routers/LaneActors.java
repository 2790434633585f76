package io.swell.bench.routers;

import akka.NotUsed;
import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.routing.ConsistentHashingPool;
import akka.routing.FromConfig;
import akka.routing.Pool;
import akka.stream.javadsl.Flow;
import akka.stream.typed.javadsl.ActorFlow;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.handle.RouterOptions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The actors and routers of a lane on one node. Behind each peer, the actors run the same code. */
final class LaneActors {

    private static final int SLOWNESS = 10;

    private final RouterLane lane;
    private final ActorSystem system;
    private final AtomicBoolean isNextSlow = new AtomicBoolean();
    private final LongAdder handled = new LongAdder();
    private final LongAdder alive = new LongAdder();

    LaneActors(RouterLane lane, ActorSystem system) {
        this.lane = lane;
        this.system = system;
    }

    /** A pool starts its actors itself, in {@link #spawnRouter}. */
    void host(NodeBuilder node, int number) {
        isNextSlow.set(lane.kind() == RouterLane.Kind.ONE_SLOW && number == Collections.max(lane.hosts()));
        if (lane.peer() == RouterKind.SWELL) {
            node.actor(lane.name(), LaneMessage.class, this::typed);
        }
        for (int i = 0; i < lane.actorsOn(number); i++) {
            if (lane.peer() == RouterKind.GROUP) {
                Adapter.toTyped(system).receptionist().tell(Receptionist.register(groupKey(), spawnActor(typed())));
            } else if (lane.peer().window() > 0) {
                spawnActor(pulling());
            }
        }
    }

    ActorRef<LaneMessage> spawnRouter() {
        if (!lane.peer().worksBetweenNodes()) {
            Props routee = Props.create(Pooled.class, Pooled::new).withDispatcher(lane.dispatcher());
            Pool pool = lane.peer() == RouterKind.HASHING_POOL
                    ? new ConsistentHashingPool(lane.actors())
                            .withHashMapper(message -> LaneKeys.uneven(((LaneMessage) message).number()))
                    : FromConfig.getInstance();
            return Adapter.toTyped(system.actorOf(pool.props(routee), lane.name()));
        }
        Behavior<LaneMessage> router = switch (lane.peer()) {
            case SWELL -> Swell.get(Adapter.toTyped(system)).router(lane.name(), LaneMessage.class, options());
            case GROUP -> Routers.group(groupKey()).withRoundRobinRouting();
            default -> producer().narrow();
        };
        return Adapter.spawnAnonymous(system, router);
    }

    private RouterOptions options() {
        return switch (lane.kind()) {
            case UNEVEN_KEYS ->
                RouterOptions.defaults().withOrderKey(LaneMessage.class, it -> LaneKeys.uneven(it.number()));
            case HOT_KEY -> RouterOptions.defaults().withOrderKey(LaneMessage.class, _ -> "hot");
            default -> RouterOptions.defaults();
        };
    }

    /** Swell's stage, or else Akka's with 64 asks at a time. */
    Flow<Integer, LaneMessage.Worked, NotUsed> flow(ActorRef<LaneMessage> router) {
        BiFunction<Integer, ActorRef<LaneMessage.Worked>, LaneMessage> ask =
                (number, to) -> new LaneMessage.Asked(number, 0, to);
        return lane.peer() == RouterKind.SWELL
                ? Swell.get(system).stage(lane.name(), LaneMessage.class, ask).ordered()
                : ActorFlow.ask(64, router, Duration.ofMinutes(1), ask::apply);
    }

    /** For one of many callers. Round robins would all begin with the same actor. */
    ActorRef<LaneMessage> spawnOneOfManyRouters() {
        return lane.peer() == RouterKind.GROUP
                ? Adapter.spawnAnonymous(system, Routers.group(groupKey()).withRandomRouting())
                : spawnRouter();
    }

    Map<String, Number> counts() {
        return Map.of("actors", alive.sum(), "handled", handled.sum());
    }

    static void sleepUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    private <M> ActorRef<M> spawnActor(Behavior<M> behavior) {
        return Adapter.spawnAnonymous(system, behavior, DispatcherSelector.fromConfig(lane.dispatcher()));
    }

    private Consumer<LaneMessage> newWorker() {
        long nanosPerMicro = isNextSlow.getAndSet(false) ? SLOWNESS * 1_000 : 1_000;
        alive.increment();
        return message -> {
            long sleptNanos = 0;
            if (message.micros() > 0) {
                long beganNanos = System.nanoTime();
                sleepUntil(beganNanos + nanosPerMicro * message.micros());
                sleptNanos = System.nanoTime() - beganNanos;
            }
            handled.increment();
            if (message instanceof LaneMessage.Asked asked) {
                asked.replyTo().tell(new LaneMessage.Worked(asked.number(), (int) (sleptNanos / 1_000)));
            }
        };
    }

    private Behavior<LaneMessage> typed() {
        return Behaviors.setup(context -> {
            Consumer<LaneMessage> worker = newWorker();
            return Behaviors.receive(
                    (same, message) -> {
                        worker.accept(message);
                        return Behaviors.same();
                    },
                    (same, signal) -> {
                        if (signal instanceof PostStop) {
                            alive.decrement();
                        }
                        return Behaviors.same();
                    });
        });
    }

    private final class Pooled extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(LaneMessage.class, newWorker()::accept)
                    .build();
        }

        @Override
        public void postStop() {
            alive.decrement();
        }
    }

    private ServiceKey<LaneMessage> groupKey() {
        return ServiceKey.create(LaneMessage.class, lane.name());
    }

    private ServiceKey<ConsumerController.Command<LaneMessage>> pullingKey() {
        return ServiceKey.create(ConsumerController.serviceKeyClass(), lane.name());
    }

    private Behavior<ConsumerController.Delivery<LaneMessage>> pulling() {
        return Behaviors.setup(context -> {
            ConsumerController.Settings settings = ConsumerController.Settings$.MODULE$
                    .create(context.getSystem())
                    .withFlowControlWindow(lane.peer().window());
            context.spawnAnonymous(ConsumerController.create(pullingKey(), settings))
                    .tell(new ConsumerController.Start<>(context.getSelf()));
            Consumer<LaneMessage> worker = newWorker();
            return Behaviors.receiveMessage(delivery -> {
                worker.accept(delivery.message());
                delivery.confirmTo().tell(ConsumerController.confirmed());
                return Behaviors.same();
            });
        });
    }

    /** Keeps messages until a worker asks for one. */
    private Behavior<Object> producer() {
        return Behaviors.setup(context -> {
            Deque<LaneMessage> backlog = new ArrayDeque<>();
            Deque<ActorRef<Object>> askers = new ArrayDeque<>();
            context.spawnAnonymous(WorkPullingProducerController.create(
                            LaneMessage.class, lane.name(), pullingKey(), Optional.empty()))
                    .tell(new WorkPullingProducerController.Start<>(
                            context.getSelf().narrow()));
            return Behaviors.receiveMessage(message -> {
                if (message instanceof WorkPullingProducerController.RequestNext<?> next) {
                    askers.add(next.sendNextTo().unsafeUpcast());
                } else {
                    backlog.add((LaneMessage) message);
                }
                if (!askers.isEmpty() && !backlog.isEmpty()) {
                    askers.remove().tell(backlog.remove());
                }
                return Behaviors.same();
            });
        });
    }
}
