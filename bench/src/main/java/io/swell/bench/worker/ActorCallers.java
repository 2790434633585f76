package io.swell.bench.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.StatusReply;
import io.swell.Swell;
import io.swell.bench.worker.CallNode.Ask;
import io.swell.bench.worker.CallNode.Caller;
import io.swell.bench.worker.CallNode.Counts;
import io.swell.handle.ActorHandle;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.replica.routees.RouteeHandler;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;

/** Actors of a {@link CallNode} that reach the same echo in three ways: through a group router, Swell's router, and a spawned handle. */
final class ActorCallers {

    static final String CONFIGURATION = """
            swell.deployments {
              caller-actor { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
              peer-actor { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
              caller-routee { replicas = 1, resources.cpu = null }
              peer-routee { replicas = 1, resources.cpu = null }
              caller-limited { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
              peer-limited { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
            }
            """;

    /** A group router drops messages until it knows a routee. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Sends the next message for each reply, until its time is over. */
    private static final class Round {
        final CompletableFuture<Counts> counts = new CompletableFuture<>();
        final int inFlight;
        final long endNanos;
        long sent;
        long answered;
        long failed;

        Round(int inFlight, long endNanos) {
            this.inFlight = inFlight;
            this.endNanos = endNanos;
        }

        void begin(LongConsumer send) {
            while (sent < inFlight) {
                send.accept(sent++);
            }
        }

        void onReply(Object reply, LongConsumer send) {
            answered++;
            failed += reply instanceof StatusReply<?> status && status.isError() ? 1 : 0;
            if (System.nanoTime() - endNanos < 0) {
                send.accept(sent++);
            } else if (answered == sent) {
                counts.complete(new Counts(sent, failed));
            }
        }
    }

    private final ActorSystem<?> system;
    private final Map<String, Caller> callers;

    /** @param callers gets the callers of both nodes' echoes */
    ActorCallers(ActorSystem<?> system, Map<String, Caller> callers) {
        this.system = system;
        this.callers = callers;
    }

    void startHandles(String node) {
        Swell swell = Swell.get(system);

        swell.registerHandler(
                node + "-actor",
                replica -> RequestHandler.ofBehavior(Long.class, Long.class, CallNode.echo(), Ask::new));
        for (String called : List.of("caller", "peer")) {
            add(
                    "spawned " + called,
                    swell.handleBehavior(called + "-actor", Long.class, Long.class),
                    (number, self) -> new ActorHandle.Call<>(number, self.narrow()));
        }
    }

    void startRouters(String node, ActorRef<Ask> echo) {
        Swell swell = Swell.get(system);
        system.receptionist().tell(Receptionist.register(ServiceKey.create(Ask.class, node), echo));
        for (String deployment : List.of(node + "-routee", node + "-limited")) {
            swell.registerHandler(
                    deployment, replica -> new RouteeHandler<>(Ask.class, Routee.of(CallNode.echo()), system));
        }
        BiFunction<Long, ActorRef<Object>, Ask> ask = (number, self) -> new Ask(number, self.narrow());
        for (String called : List.of("caller", "peer")) {
            add("group " + called, Routers.group(ServiceKey.create(Ask.class, called)), ask);
            add("router " + called, swell.router(called + "-routee", Ask.class), ask);
            add("limited " + called, swell.router(called + "-limited", Ask.class), ask);
        }
    }

    private <M> void add(String name, Behavior<M> way, BiFunction<Long, ActorRef<Object>, M> message) {
        Behavior<Object> behavior = Behaviors.setup(context -> {
            ActorRef<M> child = context.spawn(way, "way");
            return playing(new Round(0, 0), number -> child.tell(message.apply(number, context.getSelf())));
        });
        ActorRef<Object> actor = system.systemActorOf(
                behavior, name.replace(' ', '-'), Props.empty().withDispatcherDefault());
        callers.put(name, (inFlight, endNanos) -> {
            Round round = new Round(inFlight, endNanos);
            actor.tell(round);
            long limitNanos = endNanos - System.nanoTime() + PATIENCE_NANOS;
            return round.counts
                    .completeOnTimeout(new Counts(inFlight, inFlight), limitNanos, TimeUnit.NANOSECONDS)
                    .join();
        });
    }

    private static Behavior<Object> playing(Round round, LongConsumer send) {
        return Behaviors.receiveMessage(message -> {
            if (message instanceof Round next) {
                next.begin(send);
                return playing(next, send);
            }
            round.onReply(message, send);
            return Behaviors.same();
        });
    }
}
