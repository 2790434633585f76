package io.swell.testkit;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.Cluster;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import akka.pattern.Patterns;
import akka.pattern.StatusReply;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import io.swell.handle.RouterOptions;
import io.swell.replica.BehaviorRequest;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An Akka application whose entities, singleton and stream ask for each fare in three ways: through a group router, a handle, and Swell's
 * router. Through both routers they also punch a ticket, which has no reply. It prints each outcome, as in {@code handle answered entity 17}.
 *
 * <p>With {@code office.swell = off} it is the version before a change-over: it has no handle, and its third way is a second group router.
 */
public final class TicketOffice {

    public interface Command {}

    public record GetFare(int zones, ActorRef<StatusReply<Integer>> replyTo) implements Command {}

    public record Punch(String way, String ticket) implements Command {}

    private static final ServiceKey<Command> ROUTEES = ServiceKey.create(Command.class, "fares");
    private static final ServiceKey<Command> CHANGING = ServiceKey.create(Command.class, "changing");
    private static final EntityTypeKey<String> TRAVELLERS = EntityTypeKey.create(String.class, "traveller");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final int ENTITIES = 12;
    private static final String BUY = "buy";
    private static final String STOP = "stop";
    private static final String ANSWERED = "answered";

    private final ActorSystem<Void> system;
    private final boolean hasSwell;
    private final ActorRef<Command> router;
    private final ActorRef<Command> thirdWay;
    private final ActorRef<ActorHandle<Integer, Integer>> sharedHandle;
    private final AtomicLong lastCall = new AtomicLong();

    private TicketOffice(ActorSystem<Void> system) {
        this.system = system;
        this.hasSwell = system.settings().config().getBoolean("office.swell");
        this.thirdWay = system.systemActorOf(hasSwell ? startSwell() : withoutSwell(), "third-way", Props.empty());
        this.router = system.systemActorOf(Routers.group(ROUTEES), "router", Props.empty());
        this.sharedHandle = system.systemActorOf(handle(), "handle", Props.empty());
        spawnRoutee(ROUTEES, CoordinatedShutdown.PhaseClusterLeave(), Duration.ZERO);
    }

    private Behavior<Command> startSwell() {
        boolean changesOver = system.settings().config().getBoolean("office.changes-over");
        Routee<Command> fares = Routee.of(fares())
                .withReplyTo(GetFare.class, GetFare::replyTo, (get, to) -> new GetFare(get.zones(), to));
        Swell swell = Swell.node(system)
                .handler("fares", replica -> RequestHandler.ofBehavior(replica()))
                .actor("routed", Command.class, changesOver ? fares.withServiceKey(CHANGING) : fares)
                .start();
        return changesOver
                ? swell.router("routed", Command.class, RouterOptions.defaults().withServiceKey(CHANGING))
                : swell.router("routed", Command.class);
    }

    /** Its routee withdraws early, so that a message which the third way loses is Swell's fault. */
    private Behavior<Command> withoutSwell() {
        spawnRoutee(CHANGING, CoordinatedShutdown.PhaseServiceUnbind(), Duration.ofSeconds(4));
        return Routers.group(CHANGING);
    }

    private void spawnRoutee(ServiceKey<Command> key, String lastPhase, Duration notice) {
        ActorRef<Command> routee = system.systemActorOf(fares(), "routee-" + key.id(), Props.empty());
        system.receptionist().tell(Receptionist.register(key, routee));
        CoordinatedShutdown.get(system).addTask(lastPhase, "deregister", () -> {
            system.receptionist().tell(Receptionist.deregister(key, routee));
            return Patterns.after(notice, system, () -> CompletableFuture.completedFuture(Done.done()));
        });
    }

    /** The argument is the configuration. Each line of input is a number of replicas, or {@code crash}. */
    public static void main(String[] arguments) throws IOException {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(), "office", ConfigFactory.load(ConfigFactory.parseString(arguments[0])));
        TicketOffice office = new TicketOffice(system);
        Cluster.get(system).registerOnMemberUp((Runnable) office::startCallers);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.equals("crash")) {
                office.askAll("crash", office.sharedHandle, 0, Duration.ofSeconds(3));
            } else {
                office.scale(Integer.parseInt(line));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    /** Zero zones restart it, which loses that request. */
    private static Behavior<Command> fares() {
        return Behaviors.supervise(Behaviors.<Command>receive((context, message) -> {
                    if (message instanceof GetFare get) {
                        context.scheduleOnce(
                                Duration.ofMillis(50), get.replyTo(), StatusReply.success(600 / get.zones()));
                    } else if (message instanceof Punch punch) {
                        System.out.println(punch.way() + " punched " + punch.ticket());
                    }
                    return Behaviors.same();
                }))
                .onFailure(SupervisorStrategy.restart().withLoggingEnabled(false));
    }

    private static Behavior<BehaviorRequest<Integer, Integer>> replica() {
        return Behaviors.setup(context -> {
            ActorRef<Command> fares = context.spawn(fares(), "fares");
            return Behaviors.receiveMessage(call -> {
                fares.tell(new GetFare(call.request(), call.replyTo()));
                return Behaviors.same();
            });
        });
    }

    private Behavior<ActorHandle<Integer, Integer>> handle() {
        return hasSwell ? Swell.get(system).handleBehavior("fares", Integer.class, Integer.class) : Behaviors.ignore();
    }

    /** The stream keeps the other callers busy. At shutdown it still has a second's elements to call for. */
    private void startCallers() {
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(TRAVELLERS, entity -> caller("entity")).withStopMessage(STOP));
        ActorRef<String> singleton = ClusterSingleton.get(system)
                .init(SingletonActor.of(caller("singleton"), "agency").withStopMessage(STOP));
        var stream = Source.tick(TICK, TICK, BUY)
                .zipWithIndex()
                .mapAsync(8, tick -> {
                    sharding.entityRefFor(TRAVELLERS, "t" + tick.second() % ENTITIES)
                            .tell(BUY);
                    singleton.tell(BUY);
                    return Patterns.after(Duration.ofSeconds(1), system, () -> CompletableFuture.completedFuture(tick));
                })
                .mapAsyncUnordered(64, tick -> askAll("stream", sharedHandle, 2, TIMEOUT))
                .toMat(Sink.ignore(), Keep.both())
                .run(system);
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceRequestsDone(), "drain", () -> {
            stream.first().cancel();
            return stream.second();
        });
    }

    private Behavior<String> caller(String kind) {
        return Behaviors.setup(context -> calling(kind, context.spawn(handle(), "fares"), 0, false));
    }

    /** When told to stop, it makes a last call, and waits for its answers. */
    private Behavior<String> calling(
            String kind, ActorRef<ActorHandle<Integer, Integer>> handle, int open, boolean stops) {
        return Behaviors.receive((context, message) -> {
            if (message.equals(ANSWERED)) {
                return stops && open == 1 ? Behaviors.stopped() : calling(kind, handle, open - 1, stops);
            }
            if (stops) {
                return Behaviors.same();
            }
            boolean isLast = message.equals(STOP);
            context.pipeToSelf(
                    askAll(isLast ? "stopping " + kind : kind, handle, 2, TIMEOUT), (done, failure) -> ANSWERED);
            return calling(kind, handle, open + 1, isLast);
        });
    }

    /** Completes with Swell's outcomes. A message that the group router loses would hold a caller up for the whole timeout. */
    private CompletionStage<Done> askAll(
            String caller, ActorRef<ActorHandle<Integer, Integer>> handle, int zones, Duration timeout) {
        String call = caller + " " + lastCall.incrementAndGet();
        ask("router", router, call, zones, timeout);
        CompletionStage<Done> routed = ask("swell", thirdWay, call, zones, timeout);
        return hasSwell ? routed.thenCombine(askHandle(handle, call, zones, timeout), (done, also) -> done) : routed;
    }

    private CompletionStage<Done> ask(String way, ActorRef<Command> fares, String call, int zones, Duration timeout) {
        fares.tell(new Punch(way, call + " of " + ProcessHandle.current().pid()));
        return print(
                way,
                call,
                AskPattern.<Command, Integer>askWithStatus(
                        fares, replyTo -> new GetFare(zones, replyTo), timeout, system.scheduler()));
    }

    private CompletionStage<Done> askHandle(
            ActorRef<ActorHandle<Integer, Integer>> handle, String call, int zones, Duration timeout) {
        return print(
                "handle",
                call,
                AskPattern.<ActorHandle<Integer, Integer>, Integer>askWithStatus(
                        handle,
                        replyTo -> new ActorHandle.Call<>(
                                zones, CallOptions.defaults().withTimeout(timeout), replyTo),
                        timeout.plusSeconds(1),
                        system.scheduler()));
    }

    private static CompletionStage<Done> print(String way, String call, CompletionStage<Integer> answer) {
        return answer.handle((fare, failure) -> {
            System.out.println(way + (failure == null ? " answered " + call : " failed " + call + ": " + failure));
            return Done.done();
        });
    }

    /** Repeats the override, which a new controller refuses at first, until so many replicas run. */
    private void scale(int replicas) {
        Swell swell = Swell.get(system);
        swell.orders()
                .scale("fares", replicas, Optional.empty())
                .thenCompose(accepted -> swell.orders().scale("routed", replicas, Optional.empty()))
                .thenCompose(accepted -> swell.status(Duration.ofSeconds(5)))
                .whenComplete((status, failure) -> {
                    if (failure == null
                            && status.deployments().stream()
                                    .allMatch(fares -> fares.running() == replicas && fares.draining() == 0)) {
                        System.out.println("replicas: " + replicas);
                    } else {
                        system.scheduler()
                                .scheduleOnce(Duration.ofSeconds(1), () -> scale(replicas), system.executionContext());
                    }
                });
    }
}
